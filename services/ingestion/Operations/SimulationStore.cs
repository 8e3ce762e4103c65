using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Operations;

/// <summary>Tells a simulated shop from one with data of its own, by the table <c>simulated_senders</c>.</summary>
/// <remarks>
/// Senders register while the shop is empty. It stays a simulated one while most of its log is theirs, so people can
/// try requests on a demo, and a shop that went live after an abandoned demo is still protected.
/// </remarks>
internal sealed class SimulationStore(NpgsqlDataSource database)
{
    public const string OwnData = "own_data";

    public async Task<string> ReadStateAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select case
                when exists (select from simulated_senders) then (
                    select case when 2 * count(s.client) >= count(*) then 'simulated' else '{OwnData}' end
                    from events left join simulated_senders s using (client))
                when exists (select from counters where value > 0) or exists (select from products)
                    or exists (select from connectors) then '{OwnData}'
                else 'empty' end
            """;

        return await database.QuerySingleAsync<string>(Sql, null, cancellation);
    }

    /// <returns>False if the shop has data of its own.</returns>
    public async Task<bool> TryAddSenderAsync(string client, CancellationToken cancellation)
    {
        if (await ReadStateAsync(cancellation) == OwnData)
        {
            return false;
        }

        await database.ExecuteAsync(
            "insert into simulated_senders values (@client) on conflict do nothing", new { client }, cancellation);
        return true;
    }
}

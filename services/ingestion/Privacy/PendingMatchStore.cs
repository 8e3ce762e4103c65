using Ecom.Ingestion.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Privacy;

/// <summary>Works through the customers with new keys in the table <c>pending_matches</c>.</summary>
/// <remarks>
/// A merge cannot be undone, so it waits a moment, and for the end of a running import. Only then is it known whether
/// other buyers have the same key.
/// </remarks>
internal sealed class PendingMatchStore(
    NpgsqlDataSource database,
    MergeStore merges,
    CustomerDataStore customers,
    ErasedIds erased,
    IOptions<IngestionOptions> options)
{
    // Incoming events wait for each transaction.
    private const int CustomersPerTransaction = 8;

    /// <summary>Matches one batch of customers, and returns false if none was due.</summary>
    public async Task<bool> MatchNextAsync(CancellationToken cancellation)
    {
        const string Due = """
            select position, customer_id, backfill from pending_matches
            where added_at <= now() - @MatchDelay and (not backfill or added_at < now() - interval '1 hour'
                or (select max(added_at) from pending_matches where backfill) <= now() - @MatchDelay)
            order by position limit 1000
            """;
        const string Delete = "delete from pending_matches where position = any(@Positions)";

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var due = await connection.QueryAsync<(long Position, string Id, bool Backfill)>(
            Due, new { options.Value.MatchDelay }, cancellation);
        if (due.Count == 0)
        {
            return false;
        }

        string[] ids = [.. due.Select(row => row.Id).Distinct()];
        await connection.CommitAsync(cancellation);
        foreach (var id in await erased.FindAsync(connection, ids, cancellation))
        {
            await customers.EraseAsync(new PersonKey(id) { IsCustomer = true }, null, isFollowUp: true, cancellation);
        }

        var common = await CustomerKeyStore.FindCommonAsync(connection, ids, cancellation);
        var candidates = due.Where(row => common.Contains(row.Id)).Select(row => (row.Id, row.Backfill)).Distinct();
        foreach (var chunk in candidates.Chunk(CustomersPerTransaction))
        {
            await merges.MatchAsync(chunk, cancellation);
        }

        await connection.ExecuteAsync(
            Delete, new { Positions = due.Select(row => row.Position).ToArray() }, cancellation);
        return true;
    }
}

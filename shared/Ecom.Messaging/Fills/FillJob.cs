using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Messaging.Fills;

/// <summary>Runs the pending fills page by page, and resumes them after a restart.</summary>
internal sealed class FillJob(
    NpgsqlDataSource database,
    IEnumerable<IFill> fills,
    IServiceProvider services,
    IConfiguration configuration,
    Leases leases,
    ILogger<FillJob> logger) : LeasedJob("fill", TimeSpan.FromSeconds(2), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["pending_fills"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        const string Pending = "select name, cursor from pending_fills order by name";
        const string Advance = "update pending_fills set cursor = @Next where name = @name";
        const string Done = "delete from pending_fills where name = @name";

        if (configuration["Services:Ingestion"] is null)
        {
            return;
        }

        foreach (var (name, cursor) in await database.QueryAsync<(string, string?)>(Pending, null, cancellation))
        {
            var fill = fills.Single(one => one.Name == name);
            await foreach (var page in fill.ReadAsync(services.GetRequiredService<MessageLog>(), cursor, cancellation))
            {
                await fill.FillAsync([.. page.Messages.Select(message => message.Read())], cancellation);
                await database.ExecuteAsync(page.CaughtUp ? Done : Advance, new { name, page.Next }, cancellation);
            }
        }
    }
}

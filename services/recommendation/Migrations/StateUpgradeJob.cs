using System.Diagnostics;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Recommendation.Migrations;

/// <summary>Adds the <see cref="VisitorActivity"/> to all stored states, so that a first request has it.</summary>
internal sealed class StateUpgradeJob(
    NpgsqlDataSource database,
    VisitorStore visitors,
    ListUpdater updater,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<StateUpgradeJob> logger) : LeasedJob("state-upgrade", TimeSpan.FromHours(1), leases, logger)
{
    private const int BatchSize = 200;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await database.ExecuteScalarAsync<string?>("select after_visitor from state_upgrade", null, cancellation)
            is { } cursor)
        {
            var started = Stopwatch.GetTimestamp();
            var seenSince = clock.GetUtcNow() - options.Value.SessionLifetime;
            var read = await visitors.ReadAfterAsync(cursor, seenSince, BatchSize, cancellation);
            await updater.WriteStatesAsync(read, cancellation);
            var visitor = read.Visitors is [.., var last] ? last.Visitor : null;
            await database.ExecuteAsync(
                visitor is null ? "delete from state_upgrade" : "update state_upgrade set after_visitor = @visitor",
                new { visitor },
                cancellation);

            // Leaves time for requests.
            await Task.Delay(Stopwatch.GetElapsedTime(started), cancellation);
        }
    }
}

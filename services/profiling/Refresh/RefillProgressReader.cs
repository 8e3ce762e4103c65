using Ecom.Hosting.Jobs;
using Ecom.OnlineState;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Npgsql;

namespace Ecom.Profiling.Refresh;

/// <summary>Reports the progress of <see cref="ProfileRepairStore"/> in the health check of every replica.</summary>
internal sealed class RefillProgressReader(
    NpgsqlDataSource database, RedisEpoch epochs, RefillCheck refill, ILogger<RefillProgressReader> logger)
    : PollingCache("the progress of profiles", TimeSpan.FromSeconds(2), logger)
{
    // A refill marks the customers, and removes the marks as it proceeds.
    public override IReadOnlyList<string> Tables => ["changed_customers"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var (storedEpoch, done, expected) = await database.QuerySingleAsync<(string?, long, long?)>(
            "select redis_epoch, refill_done, refill_expected from audience_clock", null, cancellation);
        if (storedEpoch is not null && await epochs.TryReadAsync() is { } epoch && epoch != storedEpoch)
        {
            // The profile job has not measured the loss yet.
            refill.Report(0, null);
        }
        else if (expected is not null)
        {
            refill.Report(done, expected);
        }
        else
        {
            refill.End();
        }
    }
}

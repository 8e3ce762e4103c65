using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Online;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Reports the progress of <see cref="ProfileRepair"/> in the health check of every replica.</summary>
internal sealed class RefillWatch(
    NpgsqlDataSource database, RedisEpoch epochs, RefillCheck refill, ILogger<RefillWatch> logger)
    : Follower("the progress of profiles", TimeSpan.FromSeconds(2), logger)
{
    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        var (whole, done, expected) = await database.QuerySingleAsync<(string?, long, long?)>(
            "select redis_epoch, refill_done, refill_expected from audience_clock", null, cancellation);
        if (whole is not null && await epochs.TryReadAsync() is { } epoch && epoch != whole)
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

using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Storage;
using Microsoft.Extensions.Logging;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Online;

/// <summary>
/// Deletes the keys of generations that were replaced. It is a job of its own because a large generation takes long,
/// and a recovery must not wait for that.
/// </summary>
internal sealed class GenerationDropJob(
    Generations generations,
    IConnectionMultiplexer redis,
    RedisEpoch epochs,
    ServiceIdentity identity,
    Leases leases,
    ILogger<GenerationDropJob> logger) : LeasedJob("drop-generations", TimeSpan.FromSeconds(2), leases, logger)
{
    private const int KeysAtOnce = 1_000;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        // One that was given up may still be written by its rebuild, until a later one is active.
        var unused = generations.Retired.Where(
            one => one.Number < generations.Active.Number && one.AgeSeconds >= RebuildJob.Delay.TotalSeconds);
        foreach (var retired in unused)
        {
            foreach (var primary in await epochs.FindServersAsync())
            {
                await DeleteAsync(primary, $"{identity.Name}:g{retired.Number}:*", cancellation);
            }

            await generations.MarkDroppedAsync(retired.Number, cancellation);
        }
    }

    private async Task DeleteAsync(IServer primary, string pattern, CancellationToken cancellation)
    {
        var database = redis.GetDatabase();
        var keys = primary.KeysAsync(database.Database, pattern, KeysAtOnce);
        await foreach (var page in keys.Chunk(KeysAtOnce).WithCancellation(cancellation))
        {
            // A cluster takes the keys of one slot in a command. A single server has no slots, and takes them all.
            await Task.WhenAll(page.GroupBy(redis.GetHashSlot).Select(slot => database.KeyDeleteAsync([.. slot])));
        }
    }
}

using Ecom.Hosting;
using Ecom.Storage.Jobs;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Logging;
using StackExchange.Redis;

namespace Ecom.OnlineState;

/// <summary>
/// Deletes the keys of replaced generations. It is a separate job because deleting a large generation is slow and must
/// not delay a recovery.
/// </summary>
internal sealed class GenerationDropJob(
    Generations generations,
    IConnectionMultiplexer redis,
    RedisEpoch epochs,
    ServiceIdentity identity,
    Leases leases,
    ILogger<GenerationDropJob> logger) : LeasedJob("drop-generations", TimeSpan.FromSeconds(2), leases, logger)
{
    private const int BatchSize = 1_000;

    private readonly HashSet<int> _emptied = [];

    public override IReadOnlyList<string> Tables => ["generations"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var retired in generations.Retired.Where(one => one.AgeSeconds >= RebuildJob.Delay.TotalSeconds))
        {
            // An abandoned generation may still be written by its rebuild until a later one is active. It is emptied
            // once before that, because the next rebuild may need its memory.
            var isFinal = retired.Number < generations.Active.Number;
            if (!isFinal && _emptied.Contains(retired.Number))
            {
                continue;
            }

            foreach (var primary in await epochs.FindServersAsync())
            {
                await DeleteAsync(primary, $"{identity.Name}:g{retired.Number}:*", cancellation);
            }

            _emptied.Add(retired.Number);
            if (isFinal)
            {
                await generations.MarkDroppedAsync(retired.Number, cancellation);
            }
        }
    }

    private async Task DeleteAsync(IServer primary, string pattern, CancellationToken cancellation)
    {
        var database = redis.GetDatabase();
        var keys = primary.KeysAsync(database.Database, pattern, BatchSize);
        await foreach (var page in keys.Chunk(BatchSize).WithCancellation(cancellation))
        {
            // In a cluster, one command can only contain keys of one slot. A single server accepts them all together.
            await Task.WhenAll(page.GroupBy(redis.GetHashSlot).Select(slot => database.KeyDeleteAsync([.. slot])));
        }
    }
}

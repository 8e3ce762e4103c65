using Ecom.Shops;
using Ecom.Storage.Jobs;

namespace Ecom.Analytics.Stats.Blocks;

/// <summary>Rebuilds stale blocks. Reports are correct without it, but slower.</summary>
internal sealed class BlockJob(
    BlockWriter blocks, Shop shop, TimeProvider clock, Leases leases, ILogger<BlockJob> logger)
    : LeasedJob("blocks", _interval, leases, logger)
{
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _minIdle = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan _maxDelay = TimeSpan.FromMinutes(5);

    public override IReadOnlyList<string> Tables => ["stale_days"];

    protected override Task RunAsync(CancellationToken cancellation) =>
        blocks.RebuildAsync(shop.GetDay(clock.GetUtcNow()), _minIdle, _maxDelay, cancellation);
}

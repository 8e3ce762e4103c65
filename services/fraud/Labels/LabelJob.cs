using Ecom.Storage.Jobs;

namespace Ecom.Fraud.Labels;

/// <summary>Adds labels to the online state as soon as their payments have arrived, and publishes them.</summary>
/// <remarks>
/// Labels whose payments have not arrived within a minute or two are checked only once a minute, because the payments
/// may never arrive.
/// </remarks>
internal sealed class LabelJob(
    LabelFeatureWriter labels, OutcomeWriter outcomes, Leases leases, TimeProvider clock, ILogger<LabelJob> logger)
    : LeasedJob("labels", TimeSpan.FromSeconds(1), leases, logger)
{
    private const int BatchSize = 500;
    private static readonly TimeSpan _fullScanInterval = TimeSpan.FromMinutes(1);
    private DateTimeOffset _nextFullScan;
    private long _scanAfter;
    private long _newest;

    public override IReadOnlyList<string> Tables => ["labels", "recent_changes"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var isFullScan = clock.GetUtcNow() >= _nextFullScan;
        if (isFullScan)
        {
            (_scanAfter, _newest) = (_newest, await labels.ReadNewestAsync(cancellation));
            _nextFullScan = clock.GetUtcNow() + _fullScanInterval;
        }

        while (await labels.CountAsync(isFullScan ? 0 : _scanAfter, BatchSize, cancellation) == BatchSize)
        {
        }

        while (await outcomes.PublishAsync(cancellation))
        {
        }
    }
}

using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Jobs;

namespace Ecom.Fraud.Jobs;

/// <summary>
/// Adds payments to the online state if a crash or a Redis outage interrupted them between the decision and the count,
/// without waiting for a redelivery. Also prunes old records of counted changes.
/// </summary>
internal sealed class CountJob(
    PaymentLedger ledger,
    DecisionWriter decisions,
    RecentChanges recent,
    TimeProvider clock,
    Leases leases,
    ILogger<CountJob> logger)
    : LeasedJob("count", TimeSpan.FromSeconds(2), leases, logger)
{
    private const int PaymentsAtOnce = 200;

    // More recent payments are probably still being counted.
    private static readonly TimeSpan _patience = TimeSpan.FromSeconds(5);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var before = clock.GetUtcNow() - _patience;
        foreach (var payment in await ledger.ReadUncountedAsync(before, PaymentsAtOnce, cancellation))
        {
            await decisions.CountAsync(payment, cancellation);
            Telemetry.CountedLater.Add(1);
        }

        await recent.PruneAsync(cancellation);
    }
}

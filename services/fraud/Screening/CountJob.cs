using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.Storage.Jobs;

namespace Ecom.Fraud.Screening;

/// <summary>
/// Adds payments to the online state if a crash or a Redis outage interrupted them between the decision and the count,
/// without waiting for a redelivery. Also applies bank results that overtook their payment, alerts the team to
/// disputes, and prunes old records of counted changes.
/// </summary>
internal sealed class CountJob(
    PaymentReader ledger,
    DecisionWriter decisions,
    FraudEngine engine,
    WaitingResultStore waiting,
    DisputeAlertWriter disputes,
    RecentChangeStore recent,
    TimeProvider clock,
    Leases leases,
    ILogger<CountJob> logger)
    : LeasedJob("count", TimeSpan.FromSeconds(2), leases, logger)
{
    private const int BatchSize = 200;

    // More recent payments are probably still being counted.
    private static readonly TimeSpan _gracePeriod = TimeSpan.FromSeconds(5);

    public override IReadOnlyList<string> Tables => ["uncounted", "waiting_bank_results", "labels"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var before = clock.GetUtcNow() - _gracePeriod;
        IReadOnlyList<PaymentAttempted> payments;
        do
        {
            payments = await ledger.ReadUncountedAsync(before, BatchSize, cancellation);
            foreach (var payment in payments)
            {
                await decisions.CountAsync(payment, cancellation);
                Telemetry.CountedLater.Add(1);
            }
        }
        while (payments.Count == BatchSize);

        await waiting.DrainAsync(
            (paymentId, result) => engine.ReviseAsync(paymentId, result, Arrival.Bus, cancellation), cancellation);
        await disputes.RunAsync(cancellation);
        await recent.PruneAsync(cancellation);
    }
}

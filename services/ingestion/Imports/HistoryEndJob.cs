using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Imports;

/// <summary>Publishes the end of an imported history, behind its last event.</summary>
internal sealed class HistoryEndJob(HistoryEndStore history, Leases leases, ILogger<HistoryEndJob> logger)
    : LeasedJob("first-training", TimeSpan.FromSeconds(1), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["arriving_history", "training_requests", "imports"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await history.IsEndAwaitedAsync(cancellation))
        {
            RunAgain();
            await history.PublishAsync(cancellation);
        }
    }
}

using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Imports;

/// <summary>Publishes the end of an imported history, behind its last event.</summary>
internal sealed class FirstTrainingJob(FirstTrainingStore requests, Leases leases, ILogger<FirstTrainingJob> logger)
    : LeasedJob("first-training", TimeSpan.FromSeconds(1), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["training_requests", "imports"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await requests.FindAsync(cancellation) is { } requestedAt)
        {
            await requests.PublishAsync(requestedAt, cancellation);
        }
    }
}

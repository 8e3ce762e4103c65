using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Customers;

/// <summary>Publishes the earlier sign-ins of browsers that have become shared.</summary>
internal sealed class SharedBrowserJob(SharedBrowserStore browsers, Leases leases, ILogger<SharedBrowserJob> logger)
    : LeasedJob("shared-browsers", TimeSpan.FromSeconds(5), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["shared_browsers"];

    protected override Task RunAsync(CancellationToken cancellation) => browsers.PublishPendingAsync(cancellation);
}

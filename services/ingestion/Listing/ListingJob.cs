using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Listing;

/// <summary>Infers which products are listed whenever the log has grown by a twentieth, or else hourly.</summary>
/// <remarks>While the log grows that much between two runs, a history is arriving, and its end is awaited.</remarks>
internal sealed class ListingJob(ListingStore store, TimeProvider clock, Leases leases, ILogger<ListingJob> logger)
    : LeasedJob("listing", TimeSpan.FromSeconds(20), leases, logger)
{
    private static readonly TimeSpan _maxDelay = TimeSpan.FromHours(1);

    private long? _lastSeen;
    private DateTimeOffset _inferredAt;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var (position, now) = (await store.ReadPositionAsync(cancellation), clock.GetUtcNow());
        var isDue = HasGrown(store.InferredPosition) && !HasGrown(_lastSeen ?? position);
        _lastSeen = position;
        if (position != store.InferredPosition && (isDue || now - _inferredAt >= _maxDelay))
        {
            await store.InferAsync(cancellation);
            _inferredAt = now;
        }

        bool HasGrown(long before) => position - before > before / 20;
    }
}

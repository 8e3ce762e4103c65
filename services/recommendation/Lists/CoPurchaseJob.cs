using Ecom.Algorithms.Recommendation;
using Ecom.Hosting.Telemetry;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Lists;

/// <summary>Counts which groups are bought together, whenever there are new baskets or the groups change.</summary>
internal sealed class CoPurchaseJob(
    BasketStore baskets,
    OrderStore orders,
    Catalogue catalogue,
    CoPurchaseLists lists,
    IOptions<RecommendationOptions> options,
    Leases leases,
    ILogger<CoPurchaseJob> logger)
    : LeasedJob("bought-together", options.Value.TogetherInterval, leases, logger)
{
    // The first run always counts, because the groups or the settings may have changed.
    private (int, int)? _countedCatalogue;

    /// <summary>Counts now, so that counts from part of an import are not served until the next interval.</summary>
    public void Notify() => Wake();

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var (newest, counted) = await baskets.ReadNewestAsync(cancellation);
        var versions = (catalogue.GroupingVersion, catalogue.ListingVersion);
        if (newest == counted && (newest == 0 || versions == _countedCatalogue))
        {
            return;
        }

        using var span = Telemetry.Source.StartActivity("count what is bought together");
        await span.WatchAsync(CountAsync(newest, cancellation));
        _countedCatalogue = versions;
    }

    private async Task CountAsync(long newest, CancellationToken cancellation)
    {
        var read = await baskets.ReadBasketsAsync(
            ListSettings.TogetherDays, CoPurchaseLists.MaxBasketSize, CoPurchaseLists.MaxBaskets, cancellation);
        using var stream = new MemoryStream();
        lists.Count(read, options.Value.ToListSettings(), cancellation).Write(stream);
        await baskets.WriteCoPurchasesAsync(newest, stream.ToArray(), cancellation);
        await baskets.PruneAsync(cancellation);
        await orders.PruneAsync(cancellation);
    }
}

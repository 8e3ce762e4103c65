using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>
/// Recomputes the popular and trending lists, which are the fallback for every visitor, and writes them to Redis.
/// Deletes days that are too old to count.
/// </summary>
internal sealed class PopularJob(
    PopularityStore popularity,
    ListStore lists,
    IOptions<RecommendationOptions> options,
    Leases leases,
    ILogger<PopularJob> logger)
    : LeasedJob("popular", options.Value.PopularInterval, leases, logger)
{
    public override IReadOnlyList<string> Tables => ["product_days", "bought_orders", "products"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var (days, length) = (ListSettings.PopularDays, options.Value.ListLength * 2);
        var demand = await popularity.ReadDemandAsync(days, cancellation);
        var popular = demand.GetPopular(days, length);

        // A short list ends with the products that had no demand.
        var rest = popular.Length < length ? await popularity.ReadPopularAsync(days, length, cancellation) : [];
        await lists.WritePopularAsync([.. popular.UnionBy(rest, item => item.ProductId)], demand.GetTrending(length));
        await popularity.PruneAsync(cancellation);
    }
}

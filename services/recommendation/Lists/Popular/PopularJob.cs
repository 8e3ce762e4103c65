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
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var length = options.Value.ListLength * 2;
        var popular = await popularity.ReadPopularAsync(options.Value.PopularDays, length, cancellation);
        var trending = await popularity.ReadTrendingAsync(length, cancellation);
        await lists.WritePopularAsync(popular, trending);
        await popularity.PruneAsync(cancellation);
    }
}

using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Lists;

/// <summary>Marks the most popular products once a minute, so that diversification can make room for others.</summary>
internal sealed class PopularProducts(
    PopularityStore popularity,
    Catalogue catalogue,
    IOptions<RecommendationOptions> options,
    ILogger<PopularProducts> logger)
    : Follower("product popularity", TimeSpan.FromMinutes(1), logger)
{
    private const int MostProducts = 1_000_000;

    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        var wanted = await popularity.ReadPopularAsync(options.Value.PopularDays, MostProducts, cancellation);
        var isPopular = Diversity.PopularOf([.. wanted.Select(item => item.Score)]);
        foreach (var (at, item) in wanted.Index())
        {
            var product = catalogue.Intern(item.ProductId);
            (product.IsPopular, product.Rank) = (isPopular[at], at);
        }
    }
}

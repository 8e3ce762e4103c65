using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>
/// Marks the most popular groups once a minute, so that diversification can make room for others, and notes the sales
/// of each variant.
/// </summary>
internal sealed class PopularProducts(
    PopularityStore popularity,
    Catalogue catalogue,
    PopularLists popular,
    ILogger<PopularProducts> logger)
    : PollingCache("product popularity", TimeSpan.FromMinutes(1), logger)
{
    private const int MaxProducts = 1_000_000;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var ranked = await popularity.ReadPopularAsync(ListSettings.PopularDays, MaxProducts, cancellation);
        popular.SetRanks(ranked);

        var sales = (await popularity.ReadSalesAsync(ListSettings.PopularDays, cancellation))
            .ToDictionary(item => item.ProductId, item => item.Score);
        foreach (var product in catalogue.Sent)
        {
            product.Sales = sales.GetValueOrDefault(product.Id);
        }
    }
}

using Ecom.Hosting.Jobs;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>Reads the shared lists from Redis.</summary>
internal sealed class PopularLoader(ListStore lists, PopularLists popular, ILogger<PopularLoader> logger)
    : PollingCache("popular products", TimeSpan.FromSeconds(1), logger)
{
    public override IReadOnlyList<string> Tables => ["product_days", "bought_orders", "products"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var read = await lists.ReadPopularAsync();
        popular.Replace(read.Popular, read.Trending);
        if (read.Segments is { } segments)
        {
            popular.Replace(segments);
        }
    }
}

using Ecom.Hosting.Jobs;

namespace Ecom.Recommendation.Products;

/// <summary>Keeps the products' ratings and first days up to date. The more there are, the longer it pauses.</summary>
internal sealed class ProductHistoryLoader(
    ProductHistoryStore store, Catalogue catalogue, ILogger<ProductHistoryLoader> logger)
    : PollingCache("the ratings and first days of products", TimeSpan.FromSeconds(5), logger)
{
    private const int RowsPerCycle = 5_000;
    private const int MaxSkippedCycles = 60;

    private int _cyclesToSkip;
    private int _products;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        // During an import or a slow start, the rows may have been read before their products.
        var hasGrown = catalogue.Count > _products * 1.01;
        if (_cyclesToSkip-- > 0 && !hasGrown)
        {
            return;
        }

        _products = catalogue.Count;
        var ratings = await store.ReadRatingsAsync(cancellation);
        var firstSeen = await store.ReadFirstSeenAsync(cancellation);
        catalogue.SetRatings(ratings);
        catalogue.SetFirstSeen(firstSeen);
        _cyclesToSkip = Math.Min(MaxSkippedCycles, (ratings.Sum(one => one.Count) + firstSeen.Count) / RowsPerCycle);
    }
}

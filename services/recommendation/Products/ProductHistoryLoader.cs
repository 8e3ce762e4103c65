using Ecom.Hosting.Jobs;

namespace Ecom.Recommendation.Products;

/// <summary>Keeps the products' ratings and first days up to date. The more there are, the longer it pauses.</summary>
internal sealed class ProductHistoryLoader(
    ProductHistoryStore store, Catalogue catalogue, ILogger<ProductHistoryLoader> logger)
    : PollingCache("the ratings and first days of products", TimeSpan.FromSeconds(5), logger)
{
    private const int MinRowsForPause = 5_000;
    private const int MaxPauseMs = 300_000;

    private long _dueAtMs;
    private int _products;

    public override IReadOnlyList<string> Tables => ["products", "product_days"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        // During an import or a slow start, the rows may have been read before their products.
        var hasGrown = catalogue.Count > _products * 1.01;
        if (Environment.TickCount64 < _dueAtMs && !hasGrown)
        {
            return;
        }

        _products = catalogue.Count;
        var ratings = await store.ReadRatingsAsync(cancellation);
        var firstSeen = await store.ReadFirstSeenAsync(cancellation);
        catalogue.SetRatings(ratings);
        catalogue.SetFirstSeen(firstSeen);

        // Each row earns a millisecond of pause.
        var rows = ratings.Sum(one => one.Count) + firstSeen.Count;
        _dueAtMs = Environment.TickCount64 + (rows < MinRowsForPause ? 0 : Math.Min(MaxPauseMs, rows));
    }
}

using Ecom.Algorithms.Repurchase;
using Ecom.Hosting.Jobs;
using Ecom.Messaging.Pages;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists.BuyAgain;

/// <summary>Reads a sample of recent buyers, to learn what they buy again.</summary>
internal sealed class RepurchaseLoader(
    PurchaseStore store, RepurchaseIntervals intervals, ArrivingHistoryStore history, ILogger<RepurchaseLoader> logger)
    : PollingCache("repurchase intervals", TimeSpan.FromSeconds(5), logger)
{
    private const int BatchSize = 200;

    // A small shop is read every few seconds, and the largest sample every seven minutes.
    private static readonly TimeSpan _pausePerLine = TimeSpan.FromMilliseconds(2);

    private bool _isLoaded;

    public override IReadOnlyList<string> Tables => ["bought_orders", "products", "arriving_history"];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (_isLoaded && await history.ReadStateAsync(cancellation) == ImportState.Arriving)
        {
            return;
        }

        var (sample, lines) = (new List<IEnumerable<Purchase>>(), 0);
        var buyers = await store.ReadBuyersAsync(RepurchaseCounts.MaxOrders, cancellation);
        foreach (var batch in buyers.Chunk(BatchSize).TakeWhile(_ => lines < RepurchaseCounts.MaxLines))
        {
            var read = await store.ReadAsync(batch, cancellation);
            sample.AddRange(read);
            lines += read.Sum(buyer => buyer.Count());
        }

        intervals.Estimate(sample);
        _isLoaded = true;
        Pause(lines * _pausePerLine);
    }
}

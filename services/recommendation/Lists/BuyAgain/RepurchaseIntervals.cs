using System.Diagnostics;
using Ecom.Algorithms.Repurchase;
using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.BuyAgain;

/// <summary>Holds the typical interval of each consumable, estimated from a sample of recent buyers.</summary>
internal sealed class RepurchaseIntervals(PurchaseStore store, Catalogue catalogue, ILogger<RepurchaseIntervals> logger)
    : PollingCache("repurchase intervals", TimeSpan.FromSeconds(5), logger)
{
    private const int BatchSize = 200;

    // A small shop is read every few seconds, and the largest sample every seven minutes.
    private static readonly TimeSpan _pausePerLine = TimeSpan.FromMilliseconds(2);

    // It has the hash of each variant, because that is what a habit names.
    private volatile Dictionary<ulong, double> _days = [];
    private (long At, int Lines) _last;

    /// <inheritdoc cref="RepurchaseCounts.GetTypicalDays"/>
    public double GetDays(ulong hash) => _days.GetValueOrDefault(hash);

    /// <summary>Estimates the intervals now, and returns the number of order lines that it read.</summary>
    public async Task<int> EstimateAsync(CancellationToken cancellation)
    {
        var (counts, lines) = (new Dictionary<Product, RepurchaseCounts>(), 0);
        var buyers = await store.ReadBuyersAsync(RepurchaseCounts.MaxOrders, cancellation);
        foreach (var batch in buyers.Chunk(BatchSize).TakeWhile(_ => lines < RepurchaseCounts.MaxLines))
        {
            foreach (var purchases in (await store.ReadAsync(batch, cancellation))
                .SelectMany(buyer => buyer.GroupBy(one => catalogue.Intern(one.ProductId).Group)))
            {
                counts.TryAdd(purchases.Key, new RepurchaseCounts());
                counts[purchases.Key].Add(new PurchaseSeries(purchases));
                lines += purchases.Count();
            }
        }

        _days = counts.Select(one => (one.Key, Days: one.Value.GetTypicalDays())).Where(one => one.Days != 0)
            .SelectMany(one => one.Key.MemberHashes.ToArray(), (one, hash) => (Hash: hash, one.Days))
            .DistinctBy(one => one.Hash).ToDictionary();
        return lines;
    }

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (Stopwatch.GetElapsedTime(_last.At) >= _last.Lines * _pausePerLine)
        {
            _last = (Stopwatch.GetTimestamp(), await EstimateAsync(cancellation));
        }
    }
}

using Ecom.Algorithms.Repurchase;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.BuyAgain;

/// <summary>Holds the typical interval of each consumable, estimated from a sample of recent buyers.</summary>
internal sealed class RepurchaseIntervals(Catalogue catalogue)
{
    // It has the hash of each variant, because that is what a habit names.
    private volatile Dictionary<ulong, double> _days = [];

    /// <summary>The chances of a repeat, also for products without a regular interval.</summary>
    public RepeatRates Rates { get; private set; } = new([], catalogue);

    /// <inheritdoc cref="RepurchaseCounts.GetTypicalDays"/>
    public double GetDays(ulong hash) => _days.GetValueOrDefault(hash);

    /// <summary>Replaces the estimates with those from each buyer's purchases.</summary>
    public void Estimate(IReadOnlyList<IEnumerable<Purchase>> buyers)
    {
        var counts = new Dictionary<Product, RepurchaseCounts>();
        foreach (var purchases in buyers.SelectMany(all => all.GroupBy(one => catalogue.Intern(one.ProductId).Group)))
        {
            counts.TryAdd(purchases.Key, new RepurchaseCounts());
            counts[purchases.Key].Add(new PurchaseSeries(purchases));
        }

        Rates = new RepeatRates(buyers, catalogue);
        _days = counts.Select(one => (one.Key, Days: one.Value.GetTypicalDays())).Where(one => one.Days != 0)
            .SelectMany(one => one.Key.MemberHashes.ToArray(), (one, hash) => (Hash: hash, one.Days))
            .DistinctBy(one => one.Hash).ToDictionary();
    }
}

using System.Runtime.InteropServices;
using Ecom.Algorithms.Repurchase;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists.BuyAgain;

/// <summary>Learns from a shop's orders how likely a bought product is to be in its buyer's next order.</summary>
/// <remarks>
/// The probability is the buyer's own frequency times a rate. The rate depends on the number of purchases, the days
/// since the last one and the product. Another variant is no repeat, because it may be an exchange.
/// </remarks>
internal sealed class RepeatRates
{
    // Below these, a shop or a product counts as one that people don't buy again.
    private const float MinRate = 0.1f;
    private const float MinProductFactor = 0.25f;
    private const int MinRepeatBuyers = 20;

    // The evidence, in expected repeats, at which an own count weighs as much as the more general one.
    private const float PeriodPrior = 10;
    private const float ProductPrior = 3;

    private static readonly int[] _periodEnds = [2, 6, 13, 29, 59, 119, int.MaxValue];

    private readonly float[] _rates = new float[PastPurchase.MaxTimes * _periodEnds.Length];
    private readonly Dictionary<int, Tally> _categories = [];
    private readonly Dictionary<Product, Tally> _groups = [];
    private readonly float _shopRate;

    public RepeatRates(IReadOnlyList<IEnumerable<Purchase>> buyers, Catalogue catalogue)
    {
        if (!buyers.Where(buyer => GetChances(buyer).Any(one => one.IsRepeated)).Skip(MinRepeatBuyers - 1).Any())
        {
            return;
        }

        var (cells, shop) = (new Tally[_rates.Length], default(Tally));
        foreach (var chance in buyers.SelectMany(GetChances))
        {
            cells[chance.Cell].Add(chance.IsRepeated, chance.Frequency);
            shop.Add(chance.IsRepeated, chance.Frequency);
        }

        _shopRate = shop.GetRatio(0, PeriodPrior);

        // A period with little evidence follows the one before it, or the same one after fewer purchases.
        for (var cell = 0; cell < cells.Length; cell++)
        {
            var earlier = cell % _periodEnds.Length > 0 ? _rates[cell - 1] : 0;
            var rarer = cell >= _periodEnds.Length ? _rates[cell - _periodEnds.Length] : 0;
            _rates[cell] = cells[cell].GetRatio(Math.Max(earlier, rarer), PeriodPrior);
        }

        foreach (var chance in buyers.SelectMany(GetChances))
        {
            var (group, expected) = (catalogue.Intern(chance.ProductId).Group, chance.Frequency * _rates[chance.Cell]);
            CollectionsMarshal.GetValueRefOrAddDefault(_groups, group, out _).Add(chance.IsRepeated, expected);
            CollectionsMarshal.GetValueRefOrAddDefault(_categories, group.Facts.Category, out _)
                .Add(chance.IsRepeated, expected);
        }
    }

    /// <summary>Returns the probability, or 0 if the product should not be offered again today.</summary>
    public float GetProbability(Product product, PastPurchase past, int today)
    {
        if (today <= past.LastDay || _groups.Count == 0)
        {
            return 0;
        }

        var categoryFactor = _categories.GetValueOrDefault(product.Group.Facts.Category).GetRatio(1, ProductPrior);
        var factor = _groups.GetValueOrDefault(product.Group).GetRatio(categoryFactor, ProductPrior);
        var rate = factor * _rates[GetCell(past, today)];
        var isRare = Math.Min(rate, factor * _shopRate) < MinRate || factor < MinProductFactor;
        return isRare ? 0 : Math.Min(1, rate * past.Frequency);
    }

    private static int GetCell(PastPurchase past, int today)
    {
        var period = Array.BinarySearch(_periodEnds, today - past.LastDay);
        return ((past.Times - 1) * _periodEnds.Length) + (period < 0 ? ~period : period);
    }

    // Each order is a chance for every earlier product to be bought again.
    private static IEnumerable<(string ProductId, int Cell, float Frequency, bool IsRepeated)> GetChances(
        IEnumerable<Purchase> buyer)
    {
        var before = new PastPurchases();
        foreach (var order in PastPurchases.ToOrders(buyer))
        {
            var bought = order.ToHashSet();
            foreach (var (product, past) in before.Products)
            {
                yield return (product, GetCell(past, order.Key), past.Frequency, bought.Contains(product));
            }

            before.Add(order);
        }
    }

    private struct Tally
    {
        private double _repeats;
        private double _expected;

        public void Add(bool isRepeated, float expected) =>
            (_repeats, _expected) = (_repeats + (isRepeated ? 1 : 0), _expected + expected);

        public readonly float GetRatio(float prior, float priorWeight) =>
            (float)((_repeats + (prior * priorWeight)) / (_expected + priorWeight));
    }
}

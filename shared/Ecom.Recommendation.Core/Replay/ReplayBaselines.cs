using System.Runtime.InteropServices;
using Ecom.Recommendation.Lists;

namespace Ecom.Recommendation.Replay;

/// <summary>The lists that a shop could build by counting. Popular products fill their free places.</summary>
internal sealed class ReplayBaselines
{
    private const int MaxViews = 10;
    private const int MaxUnitsPerProduct = 2_000;

    private readonly ReplayShop _shop;
    private readonly Pairs _coViews;
    private readonly Pairs _coPurchases;
    private readonly Dictionary<(bool IsOrder, int Days), int[]> _popular = [];
    private int _known;

    /// <summary>Counts pairs before the cut, where the model's knowledge ends too.</summary>
    public ReplayBaselines(ReplayShop shop, DateTimeOffset cut)
    {
        var isPurchase = shop.Events.TakeWhile(one => one.At < cut).ToLookup(shop.IsPurchase);
        _shop = shop;
        _coViews = new Pairs(isPurchase[false].GroupBy(one => (one.User, one.At.UtcDateTime.Date), one => one.Item));
        _coPurchases = new Pairs(isPurchase[true].GroupBy(one => (one.User, one.At), one => one.Item));
    }

    /// <summary>Brings the popular lists up to a time. Times must not decrease.</summary>
    public void MoveTo(DateTimeOffset time)
    {
        while (_known < _shop.Events.Count && _shop.Events[_known].At < time)
        {
            _known++;
        }

        _popular.Clear();
    }

    public Dictionary<string, int[]> Recommend(ReplayCase one, Func<int, bool> isAllowed)
    {
        var isPurchase = Enumerable.Reverse(one.History).ToLookup(_shop.IsPurchase, past => past.Item);
        var lists = new Dictionary<string, IEnumerable<int>>
        {
            ["popular-1d"] = GetPopular(one.IsOrder, days: 1),
            ["popular-28d"] = [],
        };
        if (one.Task == "next-view")
        {
            lists["co-views"] = _coViews.GetPartners(one.Anchors.Union(isPurchase[false]).Take(MaxViews));
            lists["co-views-of-page"] = _coViews.GetPartners(one.Anchors.Union(isPurchase[false]).Take(1));
        }

        if (one.Task == "rest-of-order")
        {
            lists["co-purchases"] = _coPurchases.GetPartners(one.Anchors);
        }

        if (one.Task is "rest-of-order" or "next-order")
        {
            lists["own-products"] = GetMostFrequent(isPurchase[true]);
        }

        // Where only unseen products count as a hit, a baseline does not waste places on seen ones either.
        var seen = one is { IsOrder: false, Placement.ExcludeSeen: true } ? one.History : [];
        int[] excluded = [.. one.Anchors, .. seen.Select(past => past.Item)];
        return lists.ToDictionary(
            list => list.Key,
            list => list.Value.Concat(GetPopular(one.IsOrder, days: 28)).Except(excluded).Where(isAllowed)
                .Take(PlacementReplay.ListLength).ToArray());
    }

    private int[] GetPopular(bool isOrder, int days) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_popular, (isOrder, days), out _) ??=
        [
            .. GetMostFrequent(Enumerable.Range(1, _known).Select(back => _shop.Events[_known - back])
                .TakeWhile(one => one.At > _shop.Events[_known - 1].At.AddDays(-days))
                .Where(one => _shop.IsPurchase(one) == isOrder).Select(one => one.Item)),
        ];

    private static IEnumerable<int> GetMostFrequent(IEnumerable<int> items) =>
        items.CountBy(item => item).OrderByDescending(count => count.Value).Select(count => count.Key);

    // A unit is a basket, or what a visitor viewed on one day.
    private sealed class Pairs(IEnumerable<IEnumerable<int>> units)
    {
        private const int MaxPartners = 200;

        private readonly ILookup<int, int[]> _units = units.Select(unit => unit.Distinct().ToArray())
            .Where(unit => unit.Length <= CoPurchaseLists.MaxBasketSize)
            .SelectMany(unit => unit, (unit, item) => (unit, item)).ToLookup(one => one.item, one => one.unit);

        private readonly Dictionary<int, KeyValuePair<int, int>[]> _partners = [];

        public IEnumerable<int> GetPartners(IEnumerable<int> items) => items.SelectMany(Count)
            .AggregateBy(pair => pair.Key, 0, (sum, pair) => sum + pair.Value)
            .OrderByDescending(sum => sum.Value).Select(sum => sum.Key);

        private KeyValuePair<int, int>[] Count(int item) =>
            CollectionsMarshal.GetValueRefOrAddDefault(_partners, item, out _) ??=
            [
                .. _units[item].TakeLast(MaxUnitsPerProduct).SelectMany(unit => unit).Where(other => other != item)
                    .CountBy(other => other).OrderByDescending(count => count.Value).Take(MaxPartners),
            ];
    }
}

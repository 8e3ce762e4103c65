using System.Runtime.InteropServices;
using Ecom.Algorithms.Recommendation;

namespace Ecom.Recommendation.Replay;

/// <summary>The lists that a shop could build by counting. Popular products fill their free places.</summary>
internal sealed class ReplayBaselines
{
    private const int MaxViews = 10;
    private const int MaxPartners = 200;

    private readonly ReplayShop _shop;
    private readonly PairCounts _nextViews;
    private readonly PairCounts _coViews;
    private readonly PairCounts _coPurchases;
    private readonly Dictionary<(bool IsOrder, int Days), int[]> _popular = [];
    private int _known;

    /// <summary>Counts pairs before the cut, where the model's knowledge ends too.</summary>
    public ReplayBaselines(ReplayShop shop, DateTimeOffset cut)
    {
        _shop = shop;
        _nextViews = shop.CountNextViews(cut, MaxPartners);
        _coViews = shop.CountCoViews(cut, MaxPartners);
        _coPurchases = shop.CountCoPurchases(cut, MaxPartners);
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
            ["popular-7d"] = GetPopular(one.IsOrder, days: 7),
            ["popular-28d"] = [],
        };
        if (one.Task == "next-view")
        {
            var viewed = one.Anchors.Union(isPurchase[false]).Take(MaxViews).ToArray();
            lists["co-views"] = GetPartners(_coViews, viewed);
            lists["co-views-of-page"] = GetPartners(_coViews, viewed.Take(1));
            lists["next-views"] = GetPartners(_nextViews, viewed.Take(1));
        }

        if (one.Task == "rest-of-order")
        {
            lists["co-purchases"] = GetPartners(_coPurchases, one.Anchors);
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

    private static IEnumerable<int> GetPartners(PairCounts pairs, IEnumerable<int> items) => items
        .SelectMany(item => pairs.GetPartners(item).ToArray().Zip(pairs.GetCounts(item).ToArray()))
        .AggregateBy(pair => pair.First, 0f, (sum, pair) => sum + pair.Second)
        .OrderByDescending(sum => sum.Value).Select(sum => sum.Key);

    private static IEnumerable<int> GetMostFrequent(IEnumerable<int> items) =>
        items.CountBy(item => item).OrderByDescending(count => count.Value).Select(count => count.Key);
}

using Ecom.Algorithms.Repurchase;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>Turns a history into the Redis value with the visitor's state and activity.</summary>
internal sealed class StateEncoder(Catalogue catalogue)
{
    private const int MaxRecent = 50;
    private const int MaxHabits = 100;
    private const int MaxSinglePurchases = 20;
    private const int MaxSearches = 3;
    private const int MaxProductsSinceSearch = 10;

    public static byte[] EncodeEmpty(long sequence) =>
        VisitorActivity.Append(VisitorState.Encode(sequence, [], [], []), [], [], []);

    public VisitorValue Encode(VisitorHistory history, long sequence)
    {
        var state = VisitorState.Encode(
            sequence,
            history.Bought,
            history.Hidden,
            history.Carried,
            history.Segment,
            history.Interactions.Where(one => one.Interest != Interest.Bought));
        return new VisitorValue(
            history.Visitor,
            sequence,
            VisitorActivity.Append(state, GetRecent(history), GetHabits(history), GetTerms(history), GetPast(history)));
    }

    private RecentProduct[] GetRecent(VisitorHistory history)
    {
        var viewed = history.Viewed.DistinctBy(catalogue.GetGroupId).Take(MaxRecent).Index()
            .ToDictionary(one => one.Item, one => (byte)(one.Index + 1));
        return
        [
            .. history.Interactions
                .Where((one, at) => at < MaxRecent || viewed.ContainsKey(one.Product))
                .Select((one, at) => new RecentProduct(
                    IdHash.Compute(one.Product),
                    one.Interest,
                    viewed.GetValueOrDefault(one.Product),
                    VisitorActivity.ToHour(history.Times.ElementAtOrDefault(at)))),
        ];
    }

    // A single purchase is kept too, because other customers may show later that the product gets used up.
    private (ulong Hash, Habit Habit)[] GetHabits(VisitorHistory history)
    {
        var isRepeated = history.Purchases.GroupBy(one => catalogue.GetGroupId(one.ProductId))
            .Select(purchases => new PurchaseSeries(purchases))
            .Select(series => (Hash: IdHash.Compute(series.UsualVariant), Habit: series.ToHabit()))
            .OrderByDescending(one => one.Habit.LastDay).ThenBy(one => one.Hash)
            .ToLookup(one => one.Habit.Weight > 0);
        return
        [
            .. isRepeated[true].Take(MaxHabits).OrderByDescending(one => one.Habit.Weight),
            .. isRepeated[false].Take(MaxSinglePurchases),
        ];
    }

    // The newest order comes first, because a product that is missing from a full list counts as bought long ago.
    private static (ulong Hash, PastPurchase Past)[] GetPast(VisitorHistory history)
    {
        var (purchases, newest) = (new PastPurchases(), 0);
        foreach (var order in PastPurchases.ToOrders(history.Purchases))
        {
            purchases.Add(order);
            newest = order.Key;
        }

        return
        [
            .. purchases.Products.Select(one => (Hash: IdHash.Compute(one.ProductId), one.Past))
                .OrderByDescending(one => (one.Past.LastDay == newest, one.Past.Frequency, one.Hash))
                .Take(VisitorActivity.MaxPurchases),
        ];
    }

    private static SearchTerm[] GetTerms(VisitorHistory history) =>
    [
        .. from one in history.Searches.DistinctBy(search => (search.Text, search.IsCategory)).Take(MaxSearches).Index()
           let search = one.Item
           let since = history.Times.Count(time => time > search.At.UtcDateTime)
           where since <= MaxProductsSinceSearch
           from term in search.IsCategory ? [Terms.FromCategory(search.Text)] : Terms.FromQuery(search.Text)
           select new SearchTerm(term, VisitorActivity.ToDay(search.At), (byte)(since + one.Index), search.IsCategory),
    ];
}

using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Repurchase;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Replay;

/// <summary>The data and the settings that a replay runs on.</summary>
internal sealed record ReplayShop
{
    private const int MaxServedPartners = 30;

    /// <summary>All events in time order. A weight of 0 is a poor review.</summary>
    public required IReadOnlyList<TimedInteraction> Events { get; init; }

    /// <summary>The id of each item. Variants are represented by their group.</summary>
    public required IReadOnlyList<string> ProductIds { get; init; }

    /// <summary>The name of each kind: purchase, review, cart or favourite. Any other is a view.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>Visitors from this index on are customers, and the others are browsers.</summary>
    public int FirstCustomer { get; init; }

    public IReadOnlyList<CatalogueProduct> Catalogue { get; init; } = [];

    public IReadOnlyDictionary<string, PlacementSettings> Placements { get; init; } = DefaultPlacements.All;

    public ListSettings Settings { get; init; } = new();

    public bool IsPurchase(TimedInteraction one) => GetInterest(one) == Interest.Bought;

    public Interest GetInterest(TimedInteraction one) => Kinds[one.Kind] switch
    {
        "purchase" => Interest.Bought,
        "review" => Interest.Rated,
        "cart" => Interest.Carted,
        "favourite" => Interest.Wished,
        _ => Interest.Seen,
    };

    public Purchase ToPurchase(TimedInteraction one) => new(ProductIds[one.Item], VisitorActivity.ToDay(one.At), 1);

    /// <summary>Counts which product was viewed right after which, before a time.</summary>
    public PairCounts CountNextViews(DateTimeOffset before, int maxPartners)
    {
        var (last, steps) = (new Dictionary<int, TimedInteraction>(), new List<(int, int)>());
        foreach (var view in Events.TakeWhile(one => one.At < before).Where(one => GetInterest(one) == Interest.Seen))
        {
            if (last.TryGetValue(view.User, out var previous) && view.At > previous.At
                && view.At - previous.At <= ReplayCase.VisitTimeout)
            {
                steps.Add((previous.Item, view.Item));
            }

            last[view.User] = view;
        }

        return PairCounts.InSteps(steps, ProductIds.Count, maxPartners);
    }

    /// <summary>Counts the orders that two products share, before a time.</summary>
    public PairCounts CountCoPurchases(DateTimeOffset before, int maxPartners) => CountUnits(
        Events.TakeWhile(one => one.At < before).Where(IsPurchase).GroupBy(one => (one.User, one.At), one => one.Item),
        maxPartners);

    /// <summary>Counts the days on which a visitor viewed both of two products, before a time.</summary>
    public PairCounts CountCoViews(DateTimeOffset before, int maxPartners) => CountUnits(
        Events.TakeWhile(one => one.At < before).Where(one => !IsPurchase(one))
            .GroupBy(one => (one.User, one.At.UtcDateTime.Date), one => one.Item),
        maxPartners);

    /// <summary>Returns the counts that are served with a model of the events before a time.</summary>
    public ShopMix CountMix(DateTimeOffset before) =>
        new(CountNextViews(before, MaxServedPartners), CountCoPurchases(before, MaxServedPartners));

    /// <summary>Returns the history that the service stores for these events.</summary>
    /// <remarks>The cart is empty, because the events don't say what was removed from it.</remarks>
    public VisitorHistory ToHistory(TimedInteraction[] events)
    {
        var isDisliked = GetNewestFirst(events)
            .ToLookup(product => product.Where(one => GetInterest(one) == Interest.Rated).ToArray()
                is [.., { Weight: 0 }]);
        var hidden = isDisliked[true].Select(product => product.Key).ToArray();
        var purchases = events.Where(IsPurchase).Select(ToPurchase).ToArray();
        var viewed = GetNewestFirst(events.Where(one => GetInterest(one) == Interest.Seen));
        return new VisitorHistory
        {
            Visitor = "",
            Products = [.. isDisliked[false].Select(product => product.Key)],
            Interests = [.. isDisliked[false].Select(product => (int)product.Max(GetInterest))],
            Times = [.. isDisliked[false].Select(product => product.Last().At.UtcDateTime)],
            Viewed = [.. viewed.Select(product => product.Key).Except(hidden)],
            Purchases = purchases,
            Bought = [.. purchases.Select(one => one.ProductId).Distinct()],
            Hidden = hidden,
            Carried = [],
        };
    }

    private PairCounts CountUnits(IEnumerable<IEnumerable<int>> units, int maxPartners) => PairCounts.InUnits(
        units.Select(unit => unit.Distinct().ToArray()).Where(unit => unit.Length <= CoPurchaseLists.MaxBasketSize),
        ProductIds.Count,
        maxPartners);

    private IEnumerable<IGrouping<string, TimedInteraction>> GetNewestFirst(IEnumerable<TimedInteraction> events) =>
        events.GroupBy(one => ProductIds[one.Item])
            .OrderByDescending(product => product.Last().At).ThenBy(product => product.Key, StringComparer.Ordinal);
}

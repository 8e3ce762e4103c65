using Ecom.Profiling.Algorithms.Association;

namespace Ecom.Profiling.Rules;

/// <summary>The products or categories of each order, as indexes into the sorted ids.</summary>
internal sealed class RuleBaskets
{
    private readonly IReadOnlyList<PlacedOrder> _orders;
    private readonly string _between;
    private readonly string[] _ids;

    /// <summary>Creates baskets from the products of orders.</summary>
    public RuleBaskets(IReadOnlyList<PlacedOrder> orders)
    {
        (_orders, _between) = (orders, RuleItems.Products);
        _ids = [.. orders.SelectMany(order => order.Products).Distinct().Order(StringComparer.Ordinal)];
        var numbers = IndexIds(_ids);
        All = [.. orders.Select(order => Array.ConvertAll(order.Products, id => numbers[id]))];
    }

    private RuleBaskets(RuleBaskets products, string between, Func<string, string?> getItem)
    {
        (_orders, _between) = (products._orders, between);
        var items = Array.ConvertAll(products._ids, id => getItem(id));
        _ids = [.. items.OfType<string>().Distinct().Order(StringComparer.Ordinal)];
        var numbers = IndexIds(_ids);
        var itemNumbers = Array.ConvertAll(items, item => item is null ? -1 : numbers[item]);
        All = Array.ConvertAll(products.All, basket => basket
            .Select(product => itemNumbers[product]).Where(number => number >= 0).ToArray());
    }

    /// <summary>One basket per order, in the same order. A basket may repeat an item.</summary>
    public int[][] All { get; }

    /// <summary>The number of distinct items.</summary>
    public int ItemCount => _ids.Length;

    /// <summary>Returns the baskets with products replaced by their categories or groups.</summary>
    /// <param name="between">One of <see cref="RuleItems"/>.</param>
    /// <param name="getItem">Gets a product's replacement. Products without one are omitted.</param>
    public RuleBaskets Replace(string between, Func<string, string?> getItem) => new(this, between, getItem);

    /// <summary>Returns the baskets of a segment's customers, or all baskets for null.</summary>
    public int[][] ForSegment(string? segment) =>
        segment is null ? All : [.. All.Where((_, at) => _orders[at].Segments.Contains(segment))];

    /// <summary>Converts a rule from item indexes to ids.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="source">One of <see cref="RuleSource"/>.</param>
    /// <param name="tried">The number of rules tested, used to correct the p-value.</param>
    /// <param name="segment">The segment whose baskets were counted, or null for all baskets.</param>
    public MinedRule ToRule(AssociationRule rule, string source, long tried, string? segment = null) => new()
    {
        Between = _between,
        Segment = segment,
        Antecedent = Array.ConvertAll(rule.Antecedent, item => _ids[item]),
        Consequent = _ids[rule.Consequent],
        Baskets = rule.Count,
        AntecedentBaskets = rule.AntecedentCount,
        Support = rule.Support,
        Confidence = rule.Confidence,
        Lift = rule.Lift,
        Source = source,
        PValue = Math.Min(1, rule.PValue() * tried),
    };

    private static Dictionary<string, int> IndexIds(string[] ids) =>
        ids.Index().ToDictionary(id => id.Item, id => id.Index);
}

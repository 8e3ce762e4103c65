using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Profiling.Rules;

/// <summary>The query parameters for listing association rules.</summary>
/// <param name="Between">The kind of item: products, categories, or groups of variants.</param>
/// <param name="Segment">Counts only the baskets of this segment's customers.</param>
/// <param name="Category">
/// Returns only rules about this category or its contents, such as "Lights" or "Home / Lights".
/// </param>
/// <param name="Product">Returns only rules that contain this product.</param>
/// <param name="MinLift">The minimum lift.</param>
/// <param name="MinConfidence">The minimum confidence.</param>
/// <param name="Sort">The sort order: confidence, lift, support or evidence.</param>
/// <param name="Limit">The maximum number of rules to return.</param>
/// <param name="Source">How the rules were found: exact, pair, customers or later.</param>
/// <param name="MaxPValue">The maximum p-value.</param>
/// <param name="Distinct">Returns only the first rule about each set of items.</param>
internal sealed record RuleQuery(
    [FromQuery(Name = "between")] string Between = RuleItems.Products,
    [FromQuery(Name = "segment")] string? Segment = null,
    [FromQuery(Name = "category")] string? Category = null,
    [FromQuery(Name = "product")] string? Product = null,
    [FromQuery(Name = "minLift")] double MinLift = 0,
    [FromQuery(Name = "minConfidence")] double MinConfidence = 0,
    [FromQuery(Name = "sort")] string Sort = "confidence",
    [FromQuery(Name = "limit")] int Limit = 50,
    [FromQuery(Name = "source")] string Source = RuleSource.Exact,
    [FromQuery(Name = "maxPValue")] double? MaxPValue = null,
    [FromQuery(Name = "distinct")] bool Distinct = false)
{
    private const int MaxLimit = 500;
    private static readonly string[] _sortOrders = ["confidence", "lift", "support", "evidence"];

    /// <summary>Returns the validation error, or null if the query is valid.</summary>
    public string? Validate()
    {
        if (Limit is < 1 or > MaxLimit || !_sortOrders.Contains(Sort) || !RuleSource.All.Contains(Source)
            || !RuleItems.All.Contains(Between))
        {
            return $"limit 1 to {MaxLimit}, sort one of {string.Join(", ", _sortOrders)}, "
                + $"source one of {string.Join(", ", RuleSource.All)}, between one of "
                + $"{string.Join(", ", RuleItems.All)}.";
        }

        if (Source != RuleSource.Exact && (Segment is not null || Between != RuleItems.Products))
        {
            return $"Rules of a segment and between categories or groups are all exact: leave out source={Source}.";
        }

        if (Category is not null && string.IsNullOrWhiteSpace(CategoryPath.Clean(Category)))
        {
            return "category: a name like Lights, or a path like Home / Lights.";
        }

        return Between == RuleItems.Categories && Product is not null
            ? "Rules between categories have no products: filter by the product's category instead."
            : null;
    }

    /// <summary>Returns the requested page of rules.</summary>
    public IEnumerable<MinedRule> Select(ServedRules served, int offset)
    {
        var item = Between == RuleItems.Groups && Product is not null ? served.GetGroup(Product) : Product;
        bool IsStrong(MinedRule rule) => rule.Lift >= MinLift && rule.Confidence >= MinConfidence;
        bool IsSignificant(MinedRule rule) => MaxPValue is null || rule.PValue <= MaxPValue;
        bool HasItem(MinedRule rule) => item is null || rule.Consequent == item || rule.Antecedent.Contains(item);

        var rules = served.List(Between, Segment)
            .Where(rule => rule.Source == Source && IsStrong(rule) && IsSignificant(rule) && HasItem(rule));
        rules = Category is null ? rules : served.InCategory(rules, CategoryPath.CleanFilter(Category.Trim()));
        var sorted = Sort switch
        {
            "lift" => rules.OrderByDescending(rule => rule.Lift),
            "support" => rules.OrderByDescending(rule => rule.Support),
            "evidence" => rules.OrderByDescending(rule => rule.GetEvidence()),
            _ => rules,
        };
        return (Distinct ? sorted.DistinctBy(GetSet) : sorted).Skip(offset).Take(Limit);

        // No id contains a line break.
        static string GetSet(MinedRule rule) =>
            string.Join('\n', rule.Antecedent.Append(rule.Consequent).Order(StringComparer.Ordinal));
    }
}

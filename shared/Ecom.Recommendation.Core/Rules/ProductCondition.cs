using System.Collections.Frozen;
using Ecom.Recommendation.Products;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Rules;

/// <summary>A rule's condition on a product, prepared for matching.</summary>
internal sealed class ProductCondition(RuleCondition condition)
{
    private readonly FrozenSet<string>? _products = ToSet(condition.Products, StringComparer.Ordinal);
    private readonly FrozenSet<string>? _brands = ToSet(condition.Brands, StringComparer.OrdinalIgnoreCase);
    private readonly string[] _categories = [.. condition.Categories.Select(one => CategoryPath.CleanFilter(one))];

    public bool Matches(in RuleCandidate candidate)
    {
        var master = candidate.Master;
        var isNamed = _products is null || _products.Contains(candidate.ProductId)
            || (master?.GroupId is { } group && _products.Contains(group))
            || (master?.Ancestry is { } ancestry && _products.Overlaps(ancestry.OuterIds));
        return isNamed
            && (_brands is null || (master?.Brand is { } brand && _brands.Contains(brand)))
            && (_categories.Length == 0 || master?.IsInAny(_categories) is true)
            && IsWithin(master?.Price, condition.PriceFrom, condition.PriceTo)
            && IsWithin(master?.Stock, condition.StockFrom, condition.StockTo);
    }

    /// <summary>Returns whether a page's product matches. The page of a parent shows all its variants.</summary>
    public bool MatchesPage(Product product) => Matches(new RuleCandidate(product.Id, product.Facts.Master))
        || (!product.IsVariant
            && Array.Exists(product.Members, member => Matches(new RuleCandidate(member.Id, member.Facts.Master))));

    private static FrozenSet<string>? ToSet(IReadOnlyList<string> values, StringComparer comparer) =>
        values.Count == 0 ? null : values.ToFrozenSet(comparer);

    private static bool IsWithin(long? value, long? from, long? to) =>
        (from is null || value >= from) && (to is null || value <= to);
}

using System.Text.Json;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Filters;

/// <summary>
/// A request's product filter. Every provided condition must match, and a condition matches if any of its values does.
/// </summary>
internal sealed record ProductFilter
{
    public IReadOnlyList<string> Categories { get; init; } = [];

    public IReadOnlyList<string> Brands { get; init; } = [];

    /// <summary>In minor units of the base currency, inclusive.</summary>
    public long? PriceMin { get; init; }

    public long? PriceMax { get; init; }

    /// <summary>The attributes as "name:value". If a name is repeated, any of its values matches.</summary>
    public IReadOnlyList<string> Attributes { get; init; } = [];

    /// <summary>The request's expression.</summary>
    public FilterExpression? Expression { get; init; }

    /// <summary>Whether <see cref="Relax"/> drops the request's expression too.</summary>
    public bool IsExpressionOptional { get; init; }

    /// <summary>The placement's expression, which is never relaxed.</summary>
    public FilterExpression? PlacementExpression { get; init; }

    /// <summary>The product on the page, which expressions can compare with.</summary>
    public CatalogueProduct? Page { get; init; }

    /// <summary>Why the filter is invalid, or null. An invalid filter matches nothing.</summary>
    public FilterError? Error { get; init; }

    public bool UsesPage => Expression is { UsesPage: true } || PlacementExpression is { UsesPage: true };

    /// <summary>Whether <see cref="Relax"/> drops any condition.</summary>
    public bool CanRelax => Error is null && (HasParameters || HasOptionalExpression);

    private bool HasParameters =>
        Categories.Count + Brands.Count + Attributes.Count > 0 || (PriceMin ?? PriceMax) is not null;

    private bool HasOptionalExpression => IsExpressionOptional && Expression is not null;

    /// <summary>Returns the conditions that hold even if too few products match, or null if there are none.</summary>
    public ProductFilter? Relax()
    {
        var kept = IsExpressionOptional ? null : Expression;
        return (kept ?? PlacementExpression) is null
            ? null
            : new ProductFilter { Expression = kept, PlacementExpression = PlacementExpression, Page = Page };
    }

    /// <summary>Returns a text that is equal for filters with the same conditions.</summary>
    public string GetKey() => JsonSerializer.Serialize<object?[]>(
    [
        Categories, Brands, Attributes, PriceMin, PriceMax, Expression?.GetKey(Page), PlacementExpression?.GetKey(Page),
    ]);

    /// <summary>Returns the requirements for <see cref="TermBits.MayMatch"/> that every match meets.</summary>
    public UInt128[][] GetRequiredTerms() =>
    [
        [.. Categories.Select(one => TermBits.From(one))],
        [.. Brands.Select(one => TermBits.From(one))],
        .. Attributes.GroupBy(one => one[..one.IndexOf(':')], TermBits.FromAttribute, StringComparer.OrdinalIgnoreCase)
            .Select(values => values.ToArray()),
        .. (Expression?.Required ?? []).Concat(PlacementExpression?.Required ?? []).Select(one => one.GetTerms(Page)),
    ];

    /// <summary>Describes each condition that refers to something which the catalogue does not have.</summary>
    public IEnumerable<string> FindUnmatched(CatalogueTerms terms) => Error is not null ? [] :
    [
        .. Categories.Where(one => !terms.Categories.Contains(one)).Select(one => $"category={one}"),
        .. Brands.Where(one => !terms.Brands.Contains(one)).Select(one => $"brand={one}"),
        .. Attributes.Where(one => !terms.Attributes.Contains(one)).Select(one => $"attribute={one}"),
        .. PriceMin > terms.MaxPrice ? new[] { $"priceMin={PriceMin}" } : [],
        .. PriceMax < terms.MinPrice ? new[] { $"priceMax={PriceMax}" } : [],
        .. (Expression?.GetWarnings(terms) ?? []).Union(PlacementExpression?.GetWarnings(terms) ?? [])
            .Select(warning => $"filter: {warning}"),
        .. UsesPage && Page is null ? ["filter: The page_ fields need a productId."] : Array.Empty<string>(),
    ];

    /// <summary>Returns whether a product matches. A product that is missing a filtered field does not match.</summary>
    public bool Matches(ProductFacts facts) =>
        Error is null && facts.Master is { } master
        && MatchesLists(master) && MatchesPrice(master) && MatchesExpressions(master);

    private bool MatchesLists(CatalogueProduct master) =>
        (Categories.Count == 0 || master.IsInAny(Categories))
        && (Brands.Count == 0 || MatchesBrand(master.Brand))
        && (Attributes.Count == 0 || HasAttributes(master.Attributes));

    private bool MatchesPrice(CatalogueProduct master) =>
        (PriceMin is null || master.Price >= PriceMin) && (PriceMax is null || master.Price <= PriceMax);

    private bool MatchesExpressions(CatalogueProduct master) =>
        (Expression?.Matches(new(master, Page)) ?? true)
        && (PlacementExpression?.Matches(new(master, Page)) ?? true);

    private bool HasAttributes(string[] own)
    {
        for (var at = 0; at < Attributes.Count; at++)
        {
            var name = Attributes[at].AsSpan(0, Attributes[at].IndexOf(':') + 1);
            var isMet = false;
            for (var other = 0; other < Attributes.Count && !isMet; other++)
            {
                isMet = Attributes[other].AsSpan().StartsWith(name, StringComparison.OrdinalIgnoreCase)
                    && own.Contains(Attributes[other], StringComparer.OrdinalIgnoreCase);
            }

            if (!isMet)
            {
                return false;
            }
        }

        return true;
    }

    private bool MatchesBrand(string? brand)
    {
        for (var at = 0; at < Brands.Count; at++)
        {
            if (string.Equals(Brands[at], brand, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }
}

using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Requests;

namespace Ecom.Recommendation.Placements;

/// <summary>A place in the shop that shows recommendations, and how it is filled.</summary>
internal sealed record Placement
{
    /// <summary>The name that a storefront requests: lower-case letters, digits and hyphens.</summary>
    public required string Name { get; init; }

    /// <summary>The version, which starts at 1 and increases with each change.</summary>
    public required int Version { get; init; }

    /// <summary>Lists whose products are candidates, best first.</summary>
    public required IReadOnlyList<ListSource> Sources { get; init; }

    /// <summary>
    /// The lists that fill the remaining positions, in order. Any product on sale follows after them.
    /// </summary>
    public required IReadOnlyList<ListSource> Fallback { get; init; }

    /// <summary>Whether the list stays short when its sources run out.</summary>
    public bool AllowShort { get; init; }

    /// <summary>Whether any product on sale may fill the places that its lists leave.</summary>
    public bool UsesCatalogue => !AllowShort && !IsClosed;

    /// <summary>The number of products to return if the request does not specify one.</summary>
    public required int Count { get; init; }

    /// <summary>Strength of diversity, 0 (off) to 1.</summary>
    public required double Diversity { get; init; }

    /// <summary>Whether products that the customer bought are excluded.</summary>
    public required bool ExcludeBought { get; init; }

    /// <summary>Whether bought products return when the shop's customers tend to buy them again.</summary>
    public bool AllowRepeats { get; init; }

    /// <summary>Whether the scores of the sources add up, so that no source takes every place.</summary>
    public bool Mix { get; init; }

    /// <summary>Whether products that the visitor has viewed are shown only if nothing else is left.</summary>
    public required bool ExcludeSeen { get; init; }

    /// <summary>
    /// The share of positions given to a random candidate to collect data for learning, from 0 to 0.5.
    /// </summary>
    public required double Exploration { get; init; }

    /// <summary>How strongly recently shown products are demoted, from 0 (off) to 1.</summary>
    public required double Rotation { get; init; }

    /// <summary>
    /// Whether the response is shortened, instead of filled with other products, when too few match a filter.
    /// </summary>
    public required bool Strict { get; init; }

    /// <summary>The condition that every product must meet, or null.</summary>
    public FilterExpression? Filter { get; init; }

    /// <summary>The names of the attributes to return.</summary>
    public IReadOnlyList<string> Attributes { get; init; } = [];

    public byte[][] EscapedAttributes => field ??= [.. Attributes.Select(ProductCard.Escape)];

    /// <summary>The normalised language of requests that name none, or null.</summary>
    public string? Language { get; init; }

    public ReasonTexts ReasonTexts { get; init; } = ReasonTexts.BuiltIn;

    /// <summary>The name in UTF-8, as written to responses.</summary>
    public byte[] Utf8Name => field ??= System.Text.Encoding.UTF8.GetBytes(Name);

    /// <summary>The distinct sources and fallback lists, in the order in which they fill the response.</summary>
    public IReadOnlyList<ListSource> Chain => field ??= [.. Sources.Union(Fallback)];

    /// <summary>Whether it may show only the products of its lists, because others would belie its title.</summary>
    public bool IsClosed
    {
        get
        {
            for (var at = 0; at < Chain.Count; at++)
            {
                if (Chain[at] is not (ListSource.RecentlyViewed or ListSource.BuyAgain or ListSource.NewArrivals))
                {
                    return false;
                }
            }

            return Chain.Count > 0;
        }
    }

    /// <summary>
    /// Whether any of its lists is looked up by product. See <see cref="RecommendationRequest.Seeds"/>.
    /// </summary>
    public bool HasSeeds => Chain.Contains(ListSource.Similar) || Chain.Contains(ListSource.BoughtTogether);
}

/// <summary>The list that a recommended product comes from.</summary>
internal enum ListSource
{
    /// <summary>The customer's precomputed list.</summary>
    Personal,

    /// <summary>The model applied to the visitor's current session.</summary>
    Session,

    /// <summary>Products similar to the product shown or to those in the cart.</summary>
    Similar,

    /// <summary>Products bought together with the product shown or those in the cart.</summary>
    BoughtTogether,

    /// <summary>The most popular products in the visitor's segment.</summary>
    Segment,

    /// <summary>Products in higher demand than usual.</summary>
    Trending,

    /// <summary>The most popular products.</summary>
    Popular,

    /// <summary>Any product on sale, used as the last resort.</summary>
    Catalogue,

    /// <summary>The products that the visitor viewed last.</summary>
    RecentlyViewed,

    /// <summary>The products that the visitor is due to buy again.</summary>
    BuyAgain,

    /// <summary>The newest products in the range.</summary>
    NewArrivals,
}

using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>The reason why a product is shown, as display text and as a machine-readable code.</summary>
internal sealed record Reason
{
    /// <summary>Stable code, for example "because_you_bought".</summary>
    public required string Code { get; init; }

    public required string Text { get; init; }

    /// <summary>The product that the reason refers to, if any.</summary>
    public string? ProductId { get; init; }

    /// <summary>The visitor's segment. It is present only if the code is "popular_in_segment".</summary>
    public string? Segment { get; init; }

    /// <summary>
    /// The number of baskets with both products. It is present only if the code is "bought_together".
    /// </summary>
    public int? Together { get; init; }

    /// <summary>The number of baskets with the product that the reason refers to.</summary>
    public int? Of { get; init; }
}

/// <summary>A reason's code and text in UTF-8. The name of the product or segment is appended to the text.</summary>
internal readonly ref struct ReasonText
{
    private ReasonText(ReadOnlySpan<byte> code, ReadOnlySpan<byte> text, Product? because = null)
    {
        Code = code;
        Text = text;
        Because = because;
    }

    public ReadOnlySpan<byte> Code { get; }

    /// <summary>The text. It ends with a space if a name, or counts and a name, will be appended.</summary>
    public ReadOnlySpan<byte> Text { get; }

    /// <summary>The other product that the reason refers to, or null.</summary>
    public Product? Because { get; }

    private static ReasonText ForYou => new("for_you"u8, "Chosen for you"u8);

    public static ReasonText Create(in Candidate candidate, VisitorState state) => candidate.Source switch
    {
        ListSource.Personal or ListSource.Session => FromHistory(candidate.Product, candidate.Because, state),
        _ when candidate.Because is { Facts.IsUnlisted: true } => ForYou,
        ListSource.BoughtTogether => new("bought_together"u8, "Bought together in "u8, candidate.Because),
        ListSource.Similar => new("goes_with"u8, "Goes with "u8, candidate.Because),
        ListSource.Segment => new("popular_in_segment"u8, "Popular in your segment "u8),
        ListSource.Trending => new("trending"u8, "Wanted more than usual this week"u8),
        ListSource.Catalogue => new("catalogue"u8, "From our range"u8),
        _ => new("popular"u8, "Popular right now"u8),
    };

    // An interaction with the product itself takes precedence over an interaction with another product.
    private static ReasonText FromHistory(Product product, Product? because, VisitorState state) =>
        state.GetInterest(product) switch
        {
            Interest.Bought => new("bought"u8, "You bought this"u8),
            Interest.Rated => new("seen"u8, "You rated this"u8),
            Interest.Carted => new("seen"u8, "You had this in your cart"u8),
            Interest.Wished => new("seen"u8, "You wished for this"u8),
            Interest.Seen => new("seen"u8, "You looked at this"u8),
            _ when because is null || because == product || because.Facts.IsUnlisted => ForYou,
            _ => state.GetInterest(because) switch
            {
                Interest.Bought => new("because_you_bought"u8, "Because you bought "u8, because),
                Interest.Rated => new("because_you_rated"u8, "Because you rated "u8, because),
                Interest.Carted => new("because_you_carted"u8, "Because your cart held "u8, because),
                Interest.Wished => new("because_you_wished"u8, "Because you wished for "u8, because),
                _ => new("because_you_viewed"u8, "Because you looked at "u8, because),
            },
        };
}

using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>The reason why a product is shown, as display text and as a machine-readable code.</summary>
internal sealed record Reason
{
    /// <summary>Stable code, for example "because_you_bought".</summary>
    public required string Code { get; init; }

    /// <summary>The text to show, in the requested language.</summary>
    public required string Text { get; init; }

    /// <summary>The product that the reason refers to, if any.</summary>
    public string? ProductId { get; init; }

    /// <summary>The name of that product, in the requested language.</summary>
    public string? ProductName { get; init; }

    /// <summary>What the visitor did beyond viewing, if the code is "seen": rated, carted or wished.</summary>
    public string? Action { get; init; }

    /// <summary>True if the code is goes_with and both products have the same category.</summary>
    public bool? Substitute { get; init; }

    /// <summary>The visitor's segment. It is present only if the code is "popular_in_segment".</summary>
    public string? Segment { get; init; }

    /// <summary>
    /// The number of baskets with both products. It is present only if the code is "bought_together".
    /// </summary>
    public int? Together { get; init; }

    /// <summary>The number of baskets with the product that the reason refers to.</summary>
    public int? Of { get; init; }
}

/// <summary>Chooses the reason for a candidate.</summary>
internal static class Reasons
{
    public static ReasonValues Choose(
        in Candidate candidate, VisitorState state, byte[]? segment, IReadOnlyList<string> anchors, DateTimeOffset now)
    {
        var reason = FromSource(candidate, state, segment);
        if (reason.Because is not { } because)
        {
            return reason;
        }

        // A parent without a name of its own has that of an arbitrary variant.
        if (because is { IsListed: false, Facts.Master.GroupName: null })
        {
            var isOfPage = reason.Kind is ReasonKind.GoesWith or ReasonKind.SimilarTo or ReasonKind.BoughtTogether;
            because = FindVariant(because, state, isOfPage ? anchors : []) ?? because;
        }

        // A customer knows what they bought, even if the shop has withdrawn it since.
        return because.IsPublishedAt(now) || (reason.Kind == ReasonKind.BecauseYouBought && !because.Facts.IsUnlisted)
            ? reason with { Because = because }
            : new(ReasonKind.ForYou);
    }

    private static Product? FindVariant(Product group, VisitorState state, IReadOnlyList<string> anchors)
    {
        var interest = state.GetInterest(group);
        foreach (var variant in group.Variants)
        {
            if (anchors.Count > 0
                ? anchors.Contains(variant.Id)
                : interest is not null && state.GetInterest([variant.Hash]) == interest)
            {
                return variant;
            }
        }

        return null;
    }

    private static ReasonValues FromSource(in Candidate candidate, VisitorState state, byte[]? segment) =>
        candidate.Source switch
        {
            _ when candidate.Reason is { } kind => new(kind),
            ListSource.RecentlyViewed => new(ReasonKind.RecentlyViewed),
            ListSource.BuyAgain => new(ReasonKind.BuyAgain),
            ListSource.NewArrivals => new(ReasonKind.NewArrival),
            ListSource.Personal or ListSource.Session => FromHistory(candidate.Product, candidate.Because, state),
            ListSource.BoughtTogether =>
                new(ReasonKind.BoughtTogether, candidate.Because, candidate.Together, candidate.AnchorBaskets),
            ListSource.Similar when IsSubstitute(candidate) => new(ReasonKind.SimilarTo, candidate.Because),
            ListSource.Similar => new(ReasonKind.GoesWith, candidate.Because),
            ListSource.Segment => new(ReasonKind.PopularInSegment, Segment: segment),
            ListSource.Trending => new(ReasonKind.Trending),
            ListSource.Catalogue => new(ReasonKind.Catalogue),
            _ => new(ReasonKind.Popular),
        };

    private static bool IsSubstitute(in Candidate candidate) =>
        candidate.Because is { } other && GetCategory(other) is not 0 and var category
        && category == GetCategory(candidate.Product);

    // Some shops send the category only with the parent, and others only with its variants.
    private static int GetCategory(Product product) =>
        product.Group is { Facts.Category: 0, Variants: [var first, ..] }
            ? first.Facts.Category
            : product.Group.Facts.Category;

    // An interaction with the product itself takes precedence over an interaction with another product.
    private static ReasonValues FromHistory(Product product, Product? because, VisitorState state) =>
        state.GetInterest(product) switch
        {
            Interest.Bought => new(ReasonKind.Bought),
            Interest.Rated => new(ReasonKind.SeenRated),
            Interest.Carted => new(ReasonKind.SeenCarted),
            Interest.Wished => new(ReasonKind.SeenWished),
            Interest.Seen => new(ReasonKind.Seen),
            _ when because is null || because == product => new(ReasonKind.ForYou),
            _ => state.GetInterest(because) switch
            {
                Interest.Bought => new(ReasonKind.BecauseYouBought, because),
                Interest.Rated => new(ReasonKind.BecauseYouRated, because),
                Interest.Carted => new(ReasonKind.BecauseYouCarted, because),
                Interest.Wished => new(ReasonKind.BecauseYouWished, because),
                _ => new(ReasonKind.BecauseYouViewed, because),
            },
        };
}

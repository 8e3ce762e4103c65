using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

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
        var isOfPage = reason.Kind is ReasonKind.GoesWith or ReasonKind.SimilarTo or ReasonKind.BoughtTogether;
        if (because is { IsSent: false, Facts.Master.GroupName: null })
        {
            because = FindVariant(because, state, isOfPage ? anchors : []) ?? because;
        }

        // A customer knows what they bought, even if the shop has withdrawn it since. What is hidden they never chose.
        return because.IsPublishedAt(now)
            || (reason.Kind == ReasonKind.BecauseYouBought && because.Facts is { IsMissing: false, IsHidden: false })
            ? reason with { Because = because }
            : new(isOfPage ? ReasonKind.Catalogue : ReasonKind.ForYou);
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
            _ when candidate.Reason is { } kind => new(kind, kind == ReasonKind.GoesWith ? candidate.Because : null),
            ListSource.RecentlyViewed => new(ReasonKind.RecentlyViewed),
            ListSource.BuyAgain => new(ReasonKind.BuyAgain),
            ListSource.NewArrivals => new(ReasonKind.NewArrival),
            ListSource.Personal or ListSource.Session => FromHistory(candidate.Product, candidate.Because, state),
            ListSource.BoughtTogether =>
                new(ReasonKind.BoughtTogether, candidate.Because, candidate.Together, candidate.AnchorBaskets),
            ListSource.Similar when IsSubstitute(candidate) => new(ReasonKind.SimilarTo, candidate.Because),
            ListSource.Similar when candidate.IsFromEvents => new(ReasonKind.GoesWith, candidate.Because),
            ListSource.Segment => new(ReasonKind.PopularInSegment, Segment: segment),
            ListSource.Trending => new(ReasonKind.Trending),
            ListSource.Similar or ListSource.Catalogue => new(ReasonKind.Catalogue),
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

namespace Ecom.Recommendation.Cards;

/// <summary>Why a product is shown. In snake case, each name is a key of every language in reasons.json.</summary>
internal enum ReasonKind
{
    ForYou,
    BecauseYouBought,
    BecauseYouRated,
    BecauseYouCarted,
    BecauseYouWished,
    BecauseYouViewed,
    BecauseYouSearched,
    BecauseYouBrowsed,
    Bought,
    Seen,
    SeenRated,
    SeenCarted,
    SeenWished,
    RecentlyViewed,
    BuyAgain,
    GoesWith,
    SimilarTo,
    BoughtTogether,
    PopularInSegment,
    NewArrival,
    Trending,
    Popular,
    Catalogue,
}

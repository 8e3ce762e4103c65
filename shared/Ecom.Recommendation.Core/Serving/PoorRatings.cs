using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Serving;

/// <summary>Lowers the candidates that visitors have rated poorly.</summary>
internal static class PoorRatings
{
    // More than a placement has lists, but less than the penalty for not matching the filter.
    private const float BehindAllLists = 20;

    // A list of recently viewed products is a record of the visit, and stays in its order.
    public static float GetPenalty(in Candidate candidate, Placement placement) =>
        candidate.Product.Group.Rating is { } rating && placement.Sources is not [ListSource.RecentlyViewed]
            ? rating.Penalty
            : 0;

    /// <summary>Scales their scores within their lists. With the full penalty, later lists come first too.</summary>
    public static void Demote(Span<Candidate> candidates, Placement placement)
    {
        foreach (ref var candidate in candidates)
        {
            if (GetPenalty(candidate, placement) is > 0 and var penalty)
            {
                var shareInList = candidate.Relevance - MathF.Floor(candidate.Relevance);
                candidate.Relevance -= penalty < 1 ? penalty * shareInList : BehindAllLists;
            }
        }
    }
}

using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;

namespace Ecom.Recommendation.Serving;

/// <summary>Describes a response for its caller, apart from its products.</summary>
internal sealed class ResponseHeads(CurrentModel current, Catalogue catalogue, TimeProvider clock)
{
    public ResponseHead Create(
        ResolvedRequest resolved, int matching, ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var (request, _, model, values) = resolved;
        return new()
        {
            Placement = request.Placement.Utf8Name,
            Arm = request.Arm,
            IsInControlGroup = request.IsInControlGroup,
            Personalised = IsPersonal(candidates, places),
            Model = model,
            ModelAgeSeconds = model?.Generation.SwitchedAt is { } at
                ? Math.Max(0, (clock.GetUtcNow() - at).TotalSeconds)
                : 0,
            DegradedBecause = values.IsUnavailable ? "redis_away"u8
                : model is null ? "no_model"u8
                : current.IsLost ? "lists_lost"u8
                : default,
            Filtered = request.Filter is null ? default
                : matching >= request.Count ? "kept"u8
                : !request.Strict ? "relaxed"u8
                : matching > 0 ? "short"u8
                : "empty"u8,
            Matching = Math.Min(matching, request.Count),
            Cursor = request.Cursor,
            Unavailable = FindUnavailable(request.Anchors),
            Format = request.Format,
            FilterError = request.Filter?.Error,
            Ignored = request.Ignored,
        };
    }

    private static bool IsPersonal(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        foreach (var place in places)
        {
            if (candidates[place].Source
                is ListSource.Personal or ListSource.Session or ListSource.RecentlyViewed or ListSource.BuyAgain)
            {
                return true;
            }
        }

        return false;
    }

    private List<string>? FindUnavailable(IReadOnlyList<string> ids)
    {
        List<string>? unavailable = null;
        for (var at = 0; at < ids.Count; at++)
        {
            if (catalogue.Find(ids[at])?.IsAvailableAt(clock.GetUtcNow()) is false)
            {
                (unavailable ??= []).Add(ids[at]);
            }
        }

        return unavailable;
    }
}

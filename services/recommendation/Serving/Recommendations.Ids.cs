using System.Data.Common;
using Ecom.Recommendation.Requests;

namespace Ecom.Recommendation.Serving;

// Looks up the product and customer ids of a request.
internal sealed partial class Recommendations
{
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

    // Storefronts are served without the database too. A former id then gets what an unknown visitor gets.
    private async ValueTask<RecommendationRequest> WithCurrentIdAsync(RecommendationRequest request)
    {
        try
        {
            return request.CustomerId is { } id
                && await customerIds.ResolveAsync(id, CancellationToken.None) is var resolved && resolved != id
                    ? request with { CustomerId = resolved }
                    : request;
        }
        catch (DbException)
        {
            return request with { CustomerId = null, AnonymousId = null };
        }
    }
}

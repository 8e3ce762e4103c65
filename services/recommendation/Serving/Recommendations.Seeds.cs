using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Requests;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Determines the seed products of a request: those that it provides, or else those in the visitor's cart.
/// </summary>
internal sealed partial class Recommendations
{
    private static readonly List<int> _noSeeds = [];

    // A request without products uses the cart. The similar products of its items are usually cached already.
    private async ValueTask<RecommendationRequest> WithCartAsync(
        RecommendationRequest request, ServedModel? model, VisitorValues values)
    {
        if (request.Anchors.Count > 0 || !request.Placement.HasSeeds
            || selector.GetCart(values) is not { Count: > 0 } cart)
        {
            return request;
        }

        var seeded = selector.WithGroups(request with { Seeds = cart }, model);
        await lists.ReadAsync(model, visitor: null, GetSeeds(model, seeded));
        return seeded;
    }

    private static List<int> GetSeeds(ServedModel? model, RecommendationRequest request)
    {
        if (model is null || request.Seeds.Count == 0)
        {
            return _noSeeds;
        }

        var positions = new List<int>(request.Seeds.Count);
        for (var at = 0; at < request.Seeds.Count; at++)
        {
            if (model.Model.GetPosition(request.Seeds[at]) is var position and >= 0)
            {
                positions.Add(position);
            }
        }

        return positions;
    }
}

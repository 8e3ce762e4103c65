using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Storage;

namespace Ecom.Recommendation.Placements;

/// <summary>
/// Determines the seed products of a request: those that it provides, or else those in the visitor's cart.
/// </summary>
internal sealed partial class Recommendations
{
    private const int MostSeeds = 50;

    private static readonly List<int> _noSeeds = [];

    // A request without products uses the cart. The similar products of its items are usually cached already.
    private async ValueTask<RecommendationRequest> WithCartAsync(
        RecommendationRequest request, ServedModel? model, VisitorValues values)
    {
        if (request.Anchors.Count > 0 || !request.Placement.HasSeeds || CarriedIn(values) is not { Count: > 0 } cart)
        {
            return request;
        }

        var seeded = request with { Seeds = cart };
        await lists.ReadAsync(model, visitor: null, SeedsIn(model, seeded));
        return seeded;
    }

    private List<string> CarriedIn(VisitorValues values)
    {
        var carried = new List<string>();
        foreach (var hash in new VisitorState(values.State).Carried)
        {
            if (carried.Count < MostSeeds && catalogue.Find(hash) is { } product)
            {
                carried.Add(product.Id);
            }
        }

        return carried;
    }

    private static List<int> SeedsIn(ServedModel? model, RecommendationRequest request)
    {
        if (model is null || request.Seeds.Count == 0)
        {
            return _noSeeds;
        }

        var positions = new List<int>(request.Seeds.Count);
        for (var at = 0; at < request.Seeds.Count; at++)
        {
            if (model.Model.PositionOf(request.Seeds[at]) is var position and >= 0)
            {
                positions.Add(position);
            }
        }

        return positions;
    }
}

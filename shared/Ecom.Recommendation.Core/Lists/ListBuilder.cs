using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Builds a visitor's list by folding the history into a model, both for a full generation and after a single event.
/// </summary>
/// <remarks>
/// A product is weighted by the strongest interest shown in it, using the model's learnt weights or else the configured
/// ones. The model applies its own time decay.
/// </remarks>
internal sealed class ListBuilder(ListSettings settings, Catalogue? catalogue = null)
{
    // Some placements show products from the visitor's history again. The best few are enough.
    private const int MaxFromHistory = 20;

    // A learnt weight is at least this share of the configured one, on the scale of the largest learnt weight.
    private const double MinShare = 0.25;

    /// <summary>Whether to find the reasons, which cost more than the list and do not change it.</summary>
    public bool HasReasons { get; init; } = true;

    /// <summary>Returns the encoded list, without purchased or hidden products.</summary>
    public byte[] Build(VisitorHistory history, long sequence, ModelWithIds model)
    {
        var weighted = Weigh(history.Interactions, model);
        IEnumerable<string> bought = settings.ExcludeBought ? history.Bought : [];
        string[] excluded = [.. bought.Concat(history.Hidden).Select(id => GetModelId(id, model))];
        var items = model.Recommend(weighted, excluded, settings.ListLength, MaxFromHistory, HasReasons);
        return CompactList.Encode(sequence, items);
    }

    /// <summary>Adds up interactions, given newest first, by the model's ids. The result is oldest first.</summary>
    public (string Product, float Weight)[] Weigh(
        IEnumerable<(string Product, Interest Interest)> interactions, ModelWithIds model) =>
    [
        .. interactions.GroupBy(one => GetModelId(one.Product, model), one => GetWeight(one.Interest, model))
            .Select(weights => (weights.Key, weights.Sum()))
            .Reverse(),
    ];

    private string GetModelId(string id, ModelWithIds model) => catalogue?.GetModelId(id, model) ?? id;

    // Training gives no weight to a kind of event that its data lacked. No interest counts less than a view.
    private float GetWeight(Interest interest, ModelWithIds model)
    {
        var configured = settings.Weights;
        if (model.LearntWeights is not { Count: > 0 } learnt)
        {
            return configured[(int)interest];
        }

        var own = learnt.GetValueOrDefault(interest switch
        {
            Interest.Bought => "purchase",
            Interest.Rated => "review",
            Interest.Carted => "cart",
            Interest.Wished => "favourite",
            _ => "view",
        });
        var floor = MinShare * learnt.Values.Max() * configured[(int)interest] / configured[(int)Interest.Bought];
        return (float)Math.Max(Math.Max(own, learnt.GetValueOrDefault("view")), floor);
    }
}

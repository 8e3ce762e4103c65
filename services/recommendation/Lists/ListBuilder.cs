using Ecom.Recommendation.Visitors;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Builds a visitor's list by folding the history into a model, both for a full generation and after a single event.
/// </summary>
/// <remarks>
/// A product is weighted by the strongest interest shown in it, using the model's learnt weights or else the configured
/// ones. The model applies its own time decay.
/// </remarks>
internal sealed class ListBuilder(IOptions<RecommendationOptions> options)
{
    // Some placements show products from the visitor's history again. The best few are enough.
    private const int MaxFromHistory = 20;

    /// <summary>Returns the encoded list, without purchased or hidden products.</summary>
    public byte[] Build(VisitorHistory history, long sequence, ModelWithIds model)
    {
        (string Product, float Weight)[] weighted =
        [
            .. history.Interactions
                .Select(one => (one.Product, Weight: GetWeight(one.Interest, model)))
                .Where(one => one.Weight > 0)
                .Reverse(),
        ];
        IEnumerable<string> bought = options.Value.ExcludeBought ? history.Bought : [];
        var items = weighted.Length == 0
            ? []
            : model.Recommend(weighted, [.. bought.Concat(history.Hidden)], options.Value.ListLength, MaxFromHistory);
        return CompactList.Encode(sequence, items);
    }

    private float GetWeight(Interest interest, ModelWithIds model) => model.LearntWeights is { } learnt
        ? (float)learnt.GetValueOrDefault(interest switch
        {
            Interest.Bought => "purchase",
            Interest.Rated => "review",
            Interest.Carted => "cart",
            Interest.Wished => "favourite",
            _ => "view",
        })
        : options.Value.Weights.GetWeight(interest);
}

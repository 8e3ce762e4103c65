using Ecom.Recommendation.Storage;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Lists;

/// <summary>Makes a visitor's list by folding the history into a model: the same for a whole generation and after one
/// click.</summary>
/// <remarks>
/// A product counts by the strongest interest shown in it, as the model learnt, else as it is set; how it fades with
/// age is the model's own.
/// </remarks>
internal sealed class ListMaker(IOptions<RecommendationOptions> options)
{
    // Some placements show again what was touched before: the best of it is enough.
    private const int MostTouched = 20;

    /// <summary>The list as it is stored: without what was bought or hidden.</summary>
    public byte[] Make(VisitorHistory history, long ticket, ModelWithIds model)
    {
        (string Product, float Weight)[] weighed =
        [
            .. history.Touched
                .Select(one => (one.Product, Weight: WeightOf(one.Interest, model)))
                .Where(one => one.Weight > 0)
                .Reverse(),
        ];
        IEnumerable<string> bought = options.Value.ExcludeBought ? history.Bought : [];
        var items = weighed.Length == 0
            ? []
            : model.Recommend(weighed, [.. bought.Concat(history.Hidden)], options.Value.ListLength, MostTouched);
        return CompactList.Encode(ticket, items);
    }

    private float WeightOf(Interest interest, ModelWithIds model) => model.LearntWeights is { } learnt
        ? (float)learnt.GetValueOrDefault(interest switch
        {
            Interest.Bought => "purchase",
            Interest.Rated => "review",
            Interest.Carted => "cart",
            Interest.Wished => "favourite",
            _ => "view",
        })
        : options.Value.Weights.Of(interest);
}

using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving.Rankings;

/// <summary>
/// Scores any products for a visitor's recent activity. The model scores those that it knows, and similarity to the
/// visitor's products and searches covers what it does not know.
/// </summary>
internal sealed class Tastes(Catalogue catalogue, ListBuilder builder, ContentLists content)
{
    // Both kinds of score are scaled so that the best product in the list has 1.
    private const float SimilarityWithModel = 0.25f;
    private const float SimilarityAlone = 0.75f;

    // A similar price alone does not reach it.
    private const float MinSimilarity = 0.3f;

    /// <returns>One score for each product, or null if the visitor's activity says nothing about them.</returns>
    public float[]? Score(Product[] products, byte[]? stored, ModelWithIds? model)
    {
        var activity = new VisitorActivity(stored);
        if (activity.RecentCount + activity.TermCount == 0)
        {
            return null;
        }

        var recent = new List<(Product Product, Interest Interest)>();
        for (var at = 0; at < activity.RecentCount; at++)
        {
            if (catalogue.Find(activity.GetRecent(at).Hash) is { } product)
            {
                recent.Add((product, activity.GetRecent(at).Interest));
            }
        }

        var positions = Array.ConvertAll(
            products, one => model?.GetPosition(catalogue.GetModelId(one.Id, model)) ?? -1);
        var history = recent.Select(one => (one.Product.Id, one.Interest));
        var learnt = model?.Score(builder.Weigh(history, model), positions);
        var scores = Compare(products, recent, activity);
        var hasLearnt = Normalise(learnt);
        Normalise(scores);

        // Most models never score a product for itself, but people often search for what they have just seen or bought.
        var own = recent.Select((one, age) => (one.Product.Group, age)).DistinctBy(one => one.Group).ToDictionary();
        for (var at = 0; at < scores.Length; at++)
        {
            var score = hasLearnt && positions[at] >= 0
                ? learnt![at] + (SimilarityWithModel * scores[at])
                : SimilarityAlone * scores[at];
            scores[at] = own.TryGetValue(products[at].Group, out var age) ? Math.Max(score, Decay(age)) : score;
        }

        return Array.Exists(scores, score => score != 0) ? scores : null;
    }

    // Returns false if all scores are 0.
    private static bool Normalise(Span<float> scores)
    {
        var max = 0f;
        foreach (var score in scores)
        {
            max = Math.Max(max, Math.Abs(score));
        }

        for (var at = 0; at < scores.Length && max > 0; at++)
        {
            scores[at] /= max;
        }

        return max > 0;
    }

    private static float Decay(int age) => 5f / (5 + age);

    private float[] Compare(
        Product[] products, List<(Product Product, Interest Interest)> recent, VisitorActivity activity)
    {
        (ProductFacts, float)[] seeds =
            [.. recent.Select((one, age) => (one.Product.Facts, Decay(age) * (one.Interest > Interest.Seen ? 2 : 1)))];
        var scores = new float[products.Length];
        for (var at = 0; at < products.Length; at++)
        {
            var facts = products[at].Facts;
            foreach (var (seed, weight) in seeds)
            {
                scores[at] += seed.SimilarityTo(facts) is var similarity and >= MinSimilarity ? weight * similarity : 0;
            }

            for (var index = 0; index < activity.TermCount; index++)
            {
                var search = activity.GetTerm(index);
                scores[at] += content.HasTerm(products[at], search.Term) ? Decay(search.Age) / 2 : 0;
            }
        }

        return scores;
    }
}

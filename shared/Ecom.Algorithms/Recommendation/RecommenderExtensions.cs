namespace Ecom.Algorithms.Recommendation;

/// <summary>Builds recommendation lists from any model's scores.</summary>
public static class RecommenderExtensions
{
    /// <summary>The best items for a history, best first, equal scores by ascending item, each with its
    /// reason.</summary>
    /// <param name="model">The model.</param>
    /// <param name="history">The visitor's history.</param>
    /// <param name="count">Maximum number, at least 0; fewer when fewer have a score above 0.</param>
    /// <param name="exclude">
    /// The items to exclude. The history is not excluded automatically, so pass it here too.
    /// </param>
    public static IReadOnlyList<RecommendedItem> Recommend(
        this IRecommender model, History history, int count, ReadOnlySpan<int> exclude)
    {
        return model.Explain(history, model.Best(history, count, exclude));
    }

    /// <summary>
    /// Adds to each result of <see cref="IRecommender.Best"/> the history item that contributed most.
    /// </summary>
    public static IReadOnlyList<RecommendedItem> Explain(
        this IRecommender model, History history, ScoredItem[] best)
    {
        var list = new RecommendedItem[best.Length];
        var contributions = new float[best.Length * history.Length];
        model.Contributions(history, Array.ConvertAll(best, one => one.Item), contributions);
        for (var place = 0; place < best.Length; place++)
        {
            var own = contributions.AsSpan(place * history.Length, history.Length);
            list[place] = new RecommendedItem(best[place].Item, best[place].Score, Strongest(history, own));
        }

        return list;
    }

    /// <summary>The items most similar to <paramref name="item"/>, best first, never the item itself.</summary>
    public static IReadOnlyList<ScoredItem> SimilarItems(this IRecommender model, int item, int count)
    {
        var scores = new float[model.ItemIds.Count];
        model.Similar(item, scores);
        return TopItems.Select(scores, count, exclude: [item]);
    }

    private static int Strongest(History history, ReadOnlySpan<float> contributions)
    {
        var (because, strongest) = (-1, 0f);
        for (var at = 0; at < contributions.Length; at++)
        {
            if (contributions[at] > strongest)
            {
                (because, strongest) = (history.Items[at], contributions[at]);
            }
        }

        return because;
    }
}

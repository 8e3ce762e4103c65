namespace Ecom.Algorithms.Recommendation;

/// <summary>Builds recommendation lists for many users.</summary>
public static class Ranking
{
    private const int BatchSize = 16;

    /// <summary>Processes the scores of one user.</summary>
    /// <param name="at">The user's position among the requested users.</param>
    /// <param name="scores">One score per item, valid until the call returns.</param>
    internal delegate void UseScores(int at, ReadOnlySpan<float> scores);

    /// <summary>The best items of every user, best first.</summary>
    /// <param name="model">The model.</param>
    /// <param name="histories">The users' histories.</param>
    /// <param name="users">The users to rank for.</param>
    /// <param name="excluded">Row u: items that are never recommended to user u.</param>
    /// <param name="count">Maximum number.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="rerank">Chooses the list from a user's best items. By default, it has all of them.</param>
    /// <param name="cancellation">Cancels the ranking.</param>
    public static int[][] All(
        IRecommender model,
        HistorySet histories,
        IReadOnlyList<int> users,
        Interactions excluded,
        int count,
        int threads,
        Func<ScoredItem[], int[]>? rerank = null,
        CancellationToken cancellation = default)
    {
        var lists = new int[users.Count][];
        rerank ??= best => Array.ConvertAll(best, one => one.Item);
        void Select(int at, ReadOnlySpan<float> scores) =>
            lists[at] = rerank(TopItems.Select(scores, count, excluded.GetItems(users[at])));

        ForBatches(model, histories, users, threads, Select, cancellation);
        return lists;
    }

    internal static void ForBatches(
        IRecommender model,
        HistorySet histories,
        IReadOnlyList<int> users,
        int threads,
        UseScores use,
        CancellationToken cancellation)
    {
        var items = model.ItemIds.Count;
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation };
        var batches = (users.Count + BatchSize - 1) / BatchSize;
        Parallel.For(0, batches, parallel, () => new float[BatchSize * items], (batch, _, scores) =>
        {
            var first = batch * BatchSize;
            int[] some = [.. users.Skip(first).Take(BatchSize)];
            model.ScoreMany(histories, some, scores.AsSpan(0, some.Length * items));
            for (var at = 0; at < some.Length; at++)
            {
                use(first + at, scores.AsSpan(at * items, items));
            }

            return scores;
        }, _ => { });
    }
}

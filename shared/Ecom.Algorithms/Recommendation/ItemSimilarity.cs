namespace Ecom.Algorithms.Recommendation;

/// <summary>A recommender backed by the sparse item-to-item matrix that neighbourhood methods learn.</summary>
/// <remarks>
/// <para>Score of item j for a history H: the sum over h in H of weight(h) · sim(h, j), j among the neighbours of h.
/// Made by <see cref="ItemNeighbours"/> and <see cref="RandomWalk"/>.</para>
/// <para>Memory: items × neighbours × 8 bytes. Score O(|H| · neighbours).</para>
/// </remarks>
public sealed class ItemSimilarity : IRecommender
{
    private readonly string[] _itemIds;
    private readonly NeighbourRows _rows;

    private ItemSimilarity(string kind, string[] itemIds, NeighbourRows rows)
    {
        Kind = kind;
        _itemIds = itemIds;
        _rows = rows;
    }

    /// <summary>The method that made the weights.</summary>
    public string Kind { get; }

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores) => _rows.Score(history, scores);

    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions) =>
        _rows.Contributions(history, items, contributions);

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores) => Score(new[] { item }, scores);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer) => _rows.Write(writer);

    internal static ItemSimilarity ReadBody(string kind, BinaryReader reader, string[] itemIds) =>
        new(kind, itemIds, NeighbourRows.Read(reader, itemIds.Length));

    /// <summary>Computes every item's neighbours from the users that they share.</summary>
    /// <param name="kind">Name of the method.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="left">The items × users weights of the source items.</param>
    /// <param name="right">The users × items weights of the target items.</param>
    /// <param name="scale">Maps a source, a target and the sum of left · right over users to their similarity.</param>
    /// <param name="neighbours">Targets kept for each source.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="cancellation">Stops the fit.</param>
    internal static ItemSimilarity Fit(
        string kind,
        string[] itemIds,
        Interactions left,
        Interactions right,
        Func<int, int, float, float> scale,
        int neighbours,
        int threads,
        CancellationToken cancellation)
    {
        var rows = new ScoredItem[itemIds.Length][];
        var parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = Math.Max(1, threads),
            CancellationToken = cancellation,
        };
        Parallel.For(0, itemIds.Length, parallel, () => new SimilaritySums(itemIds.Length), (item, _, sums) =>
        {
            sums.Add(item, left, right);
            rows[item] = sums.Take(item, scale, neighbours);
            return sums;
        }, _ => { });
        return new ItemSimilarity(kind, itemIds, NeighbourRows.Create(rows));
    }
}

/// <summary>Accumulates the similarities of one source item, and is reset between sources.</summary>
internal sealed class SimilaritySums(int items)
{
    private readonly float[] _sums = new float[items];
    private readonly int[] _touched = new int[items];
    private readonly bool[] _isTouched = new bool[items];
    private readonly float[] _scores = new float[items];
    private int _count;

    public void Add(int item, Interactions left, Interactions right)
    {
        var users = left.GetItems(item);
        var weights = left.GetWeights(item);
        for (var u = 0; u < users.Length; u++)
        {
            var targets = right.GetItems(users[u]);
            var values = right.GetWeights(users[u]);
            for (var at = 0; at < targets.Length; at++)
            {
                // A sum can remain 0 if its users have zero weight, so visited targets are tracked separately.
                ref var sum = ref _sums[targets[at]];
                if (sum == 0 && !_isTouched[targets[at]])
                {
                    _isTouched[targets[at]] = true;
                    _touched[_count++] = targets[at];
                }

                sum += weights[u] * values[at];
            }
        }
    }

    public ScoredItem[] Take(int item, Func<int, int, float, float> scale, int neighbours)
    {
        _sums[item] = 0;
        var touched = _touched.AsSpan(0, _count);
        touched.Sort();
        for (var at = 0; at < touched.Length; at++)
        {
            ref var sum = ref _sums[touched[at]];
            _scores[at] = sum > 0 ? scale(item, touched[at], sum) : 0;
            sum = 0;
            _isTouched[touched[at]] = false;
        }

        var best = TopItems.Select(_scores.AsSpan(0, _count), neighbours, exclude: []);
        for (var place = 0; place < best.Length; place++)
        {
            best[place] = best[place] with { Item = touched[best[place].Item] };
        }

        _count = 0;
        return best;
    }
}

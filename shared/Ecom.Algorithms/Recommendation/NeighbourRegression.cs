using System.Buffers;
using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Reconstructs a history from the most similar users, and recommends what the reconstruction adds.</summary>
/// <remarks>
/// <para>
/// With N the neighbours' rows of Du^-½ X Di^-½, the score is h Di^-e Nᵀ (N Nᵀ + λI)⁻¹ N Di^e. Neighbours who resemble
/// each other share one vote, so a visitor's minor interests count too. This is the dual form of a degree-normalised
/// linear autoencoder (Park et al., "Why is normalization necessary for linear recommenders?", SIGIR 2025), restricted
/// to a neighbourhood so that it needs no items × items matrix.
/// </para>
/// <para>
/// Cost: fit O(entries); score O(users + Σ users of the history's items + neighbours · their items); memory as the
/// data, which the artefact carries without the users' ids. Deterministic.
/// </para>
/// </remarks>
public sealed class NeighbourRegression : IRecommender
{
    internal const string KindName = "user-ridge";

    private const int Iterations = 4;
    private const int LongHistory = 20;

    private readonly string[] _itemIds;
    private readonly Interactions _users;
    private readonly Interactions _byItem;
    private readonly float[] _degrees;
    private readonly int _neighbours;
    private readonly float _penalty;

    private NeighbourRegression(string[] itemIds, int neighbours, float penalty, float[] degrees, Interactions users)
    {
        (_itemIds, _neighbours, _penalty, _degrees, _users) = (itemIds, neighbours, penalty, degrees, users);
        _byItem = users.Transpose();
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>Stores the normalised histories.</summary>
    internal static NeighbourRegression Fit(
        Interactions interactions, IReadOnlyList<string> itemIds, int neighbours, float penalty, double exponent)
    {
        var (users, items) = (interactions.RowSums(), interactions.Transpose().RowSums());
        return new NeighbourRegression(
            Popularity.CheckedIds(itemIds, interactions.ItemCount),
            neighbours,
            penalty,
            Array.ConvertAll(items, sum => sum > 0 ? (float)Math.Pow(sum, exponent) : 1),
            interactions.Reweigh((user, item, weight) => (float)(weight / Math.Sqrt(users[user] * items[item]))));
    }

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        var nearest = Nearest(history);
        Combine(nearest, Solve(nearest, scores), scores);
        TensorPrimitives.Multiply(scores, _degrees, scores);
    }

    /// <inheritdoc/>
    /// <remarks>A neighbour's vote is split among the history's items by their shares of the similarity.</remarks>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        var nearest = Nearest(history);
        var (row, shares) = (new float[_itemIds.Length], new float[history.Length]);
        var votes = Solve(nearest, row);
        Array.Clear(row);
        contributions.Clear();
        foreach (var (neighbour, (user, similarity)) in nearest.Index())
        {
            _users.AddRow(user, 1, row);
            for (var at = 0; at < shares.Length; at++)
            {
                shares[at] = Weight(history, at) * row[history.Items[at]] * votes[neighbour] / similarity;
            }

            for (var at = 0; at < items.Length; at++)
            {
                if (row[items[at]] > 0)
                {
                    var own = contributions.Slice(at * shares.Length, shares.Length);
                    TensorPrimitives.MultiplyAdd(shares, row[items[at]] * _degrees[items[at]], own, own);
                }
            }

            _users.AddRow(user, -1, row);
        }
    }

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores) => Score(new[] { item }, scores);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        writer.Write(_neighbours);
        writer.Write(_penalty);
        RecommenderFormat.WriteArray<float>(writer, _degrees);
        writer.Write(_users.UserCount);
        RecommenderFormat.WriteMatrix(writer, _users);
    }

    internal static NeighbourRegression ReadBody(BinaryReader reader, string[] itemIds) => new(
        itemIds,
        reader.ReadInt32(),
        reader.ReadSingle(),
        RecommenderFormat.ReadArray<float>(reader, itemIds.Length),
        RecommenderFormat.ReadMatrix(reader, reader.ReadInt32(), itemIds.Length));

    private float Weight(History history, int at) => history.Weights[at] / _degrees[history.Items[at]];

    private ScoredItem[] Nearest(History history)
    {
        history.Validate(_itemIds.Length);
        var users = _users.UserCount;
        var sums = ArrayPool<float>.Shared.Rent(2 * users);
        Array.Clear(sums, 0, 2 * users);
        var shared = sums.AsSpan(users, users);
        for (var at = 0; at < history.Length; at++)
        {
            _byItem.AddRow(history.Items[at], Weight(history, at), sums);
            foreach (var user in _byItem.GetItems(history.Items[at]))
            {
                shared[user]++;
            }
        }

        // The visitor's own row would explain the history and add nothing. It is contained in the history or, if that
        // has been truncated, contains most of it.
        var most = Math.Max(LongHistory, 0.9 * history.Length);
        var nearest = Array.FindAll(
            TopItems.Select(sums.AsSpan(0, users), _neighbours, exclude: []),
            one => sums[users + one.Item] < Math.Min(most, _users.GetItems(one.Item).Length));
        ArrayPool<float>.Shared.Return(sums);
        return nearest;
    }

    // Conjugate gradients for (N Nᵀ + λI) votes = similarities.
    private float[] Solve(ScoredItem[] nearest, Span<float> buffer)
    {
        var residual = Array.ConvertAll(nearest, one => one.Score);
        var (votes, image, direction) = (new float[nearest.Length], new float[nearest.Length], residual.ToArray());
        var error = TensorPrimitives.SumOfSquares(residual);
        for (var iteration = 0; iteration < Iterations && error > 1e-20f; iteration++)
        {
            Combine(nearest, direction, buffer);
            for (var neighbour = 0; neighbour < nearest.Length; neighbour++)
            {
                var items = _users.GetItems(nearest[neighbour].Item);
                var weights = _users.GetWeights(nearest[neighbour].Item);
                var sum = _penalty * direction[neighbour];
                for (var at = 0; at < items.Length; at++)
                {
                    sum += weights[at] * buffer[items[at]];
                }

                image[neighbour] = sum;
            }

            var (step, before) = (error / TensorPrimitives.Dot(direction, image), error);
            TensorPrimitives.MultiplyAdd(direction, step, votes, votes);
            TensorPrimitives.MultiplyAdd(image, -step, residual, residual);
            error = TensorPrimitives.SumOfSquares(residual);
            TensorPrimitives.MultiplyAdd(direction, error / before, residual, direction);
        }

        return votes;
    }

    private void Combine(ScoredItem[] nearest, float[] votes, Span<float> sums)
    {
        sums.Clear();
        for (var neighbour = 0; neighbour < nearest.Length; neighbour++)
        {
            _users.AddRow(nearest[neighbour].Item, votes[neighbour], sums);
        }
    }
}

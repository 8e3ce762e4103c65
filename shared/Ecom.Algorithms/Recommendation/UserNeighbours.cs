using System.Buffers;
using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>
/// User-to-user collaborative filtering: recommends the items of the users most similar to the visitor.
/// </summary>
/// <remarks>
/// <para>Source: Herlocker, Konstan, Borchers and Riedl, "An algorithmic framework for performing collaborative
/// filtering", SIGIR 1999. Similarity: the cosine of histories, items weighed by ln(users / users with the item), so
/// that what everybody has says nothing. Score of an item: the sum of the similarities of the neighbours who have
/// it.</para>
/// <para>Cost: fit O(entries); score O(users + Σ users of the history's items + neighbours · their items); memory
/// as the data, which the artefact carries without the users' ids. Deterministic.</para>
/// </remarks>
public sealed class UserNeighbours : IRecommender
{
    internal const string KindName = "user-knn";

    private readonly string[] _itemIds;
    private readonly Interactions _users;
    private readonly Interactions _byItem;
    private readonly UserNeighboursOptions _options;
    private readonly float[] _idf;
    private readonly float[] _norms;

    // Cached, because a list with explanations needs the same neighbours up to three times.
    private volatile Neighbourhood? _last;

    private UserNeighbours(string[] itemIds, Interactions users, UserNeighboursOptions options)
    {
        _itemIds = itemIds;
        _users = users;
        _options = options;
        _byItem = users.Transpose();
        _idf = new float[itemIds.Length];
        for (var item = 0; item < itemIds.Length; item++)
        {
            var holders = _byItem.GetItems(item).Length;
            _idf[item] = holders == 0 ? 0 : MathF.Log((1f + users.UserCount) / holders);
        }

        _norms = new float[users.UserCount];
        for (var user = 0; user < _norms.Length; user++)
        {
            _norms[user] = Norm(users.GetItems(user), users.GetWeights(user));
        }
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>Stores the users' histories.</summary>
    /// <param name="interactions">Users × items.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="options">Settings.</param>
    public static UserNeighbours Fit(
        Interactions interactions, IReadOnlyList<string> itemIds, UserNeighboursOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Neighbours, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfNegative(options.Shrinkage, nameof(options));
        return new UserNeighbours(Popularity.CheckedIds(itemIds, interactions.ItemCount), interactions, options);
    }

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        history.Validate(_itemIds.Length);
        scores.Clear();
        foreach (var neighbour in Nearest(history))
        {
            foreach (var item in _users.GetItems(neighbour.Item))
            {
                scores[item] += neighbour.Score;
            }
        }
    }

    /// <inheritdoc/>
    /// <remarks>
    /// A history item's contribution is its share of the similarity of the neighbours who have the item.
    /// </remarks>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        var norm = Norm(history.Items, history.Weights);
        var (inHistory, requested) = (IndexItems(history.Items), IndexItems(items));

        // A row for each item of the history, so that a share is added to all items at once.
        var sums = new float[history.Length * items.Length];
        var isHeld = new float[1 + items.Length];
        foreach (var neighbour in Nearest(history))
        {
            var held = _users.GetItems(neighbour.Item);
            var weights = _users.GetWeights(neighbour.Item);
            var scale = (norm * _norms[neighbour.Item]) + _options.Shrinkage;
            Array.Clear(isHeld);
            foreach (var item in held)
            {
                // Slot 0 absorbs the items that were not requested.
                isHeld[1 + requested[item]] = 1;
            }

            for (var place = 0; place < held.Length; place++)
            {
                if (inHistory[held[place]] is var at and >= 0)
                {
                    var row = sums.AsSpan(at * items.Length, items.Length);
                    var share = GetWeight(history, at) * weights[place] / scale;
                    TensorPrimitives.MultiplyAdd(isHeld.AsSpan(1), share, row, row);
                }
            }
        }

        for (var item = 0; item < items.Length; item++)
        {
            for (var at = 0; at < history.Length; at++)
            {
                contributions[(item * history.Length) + at] = sums[(at * items.Length) + item];
            }
        }
    }

    /// <summary>The cosine of the users who have both.</summary>
    public void Similar(int item, Span<float> scores)
    {
        scores.Clear();
        var own = _byItem.GetItems(item);
        foreach (var user in own)
        {
            foreach (var other in _users.GetItems(user))
            {
                scores[other]++;
            }
        }

        for (var other = 0; other < scores.Length; other++)
        {
            scores[other] = scores[other] == 0
                ? 0
                : scores[other] / MathF.Sqrt((float)own.Length * _byItem.GetItems(other).Length);
        }
    }

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        writer.Write(_options.Neighbours);
        writer.Write(_options.Shrinkage);
        writer.Write(_users.UserCount);
        RecommenderFormat.WriteMatrix(writer, _users);
    }

    internal static UserNeighbours ReadBody(BinaryReader reader, string[] itemIds)
    {
        var options = new UserNeighboursOptions { Neighbours = reader.ReadInt32(), Shrinkage = reader.ReadSingle() };
        return new UserNeighbours(
            itemIds, RecommenderFormat.ReadMatrix(reader, reader.ReadInt32(), itemIds.Length), options);
    }

    private ScoredItem[] Nearest(History history)
    {
        if (_last is { } last && history.Items.SequenceEqual(last.Items) && history.Weights.SequenceEqual(last.Weights))
        {
            return last.Nearest;
        }

        var users = _users.UserCount;
        var rented = ArrayPool<float>.Shared.Rent(2 * users);
        var similarity = rented.AsSpan(0, users);
        similarity.Clear();
        for (var at = 0; at < history.Length; at++)
        {
            _byItem.AddRow(history.Items[at], GetWeight(history, at), similarity);
        }

        // A user without items may get 0 / 0, which is never selected.
        var scales = rented.AsSpan(users, users);
        TensorPrimitives.Multiply(_norms, Norm(history.Items, history.Weights), scales);
        TensorPrimitives.Add(scales, _options.Shrinkage, scales);
        TensorPrimitives.Divide(similarity, scales, similarity);
        var nearest = TopItems.Select(similarity, _options.Neighbours, exclude: []);
        ArrayPool<float>.Shared.Return(rented);
        _last = new Neighbourhood([.. history.Items], [.. history.Weights], nearest);
        return nearest;
    }

    // Maps every item to its position in the given items, or to -1.
    private int[] IndexItems(ReadOnlySpan<int> items)
    {
        var places = new int[_itemIds.Length];
        places.AsSpan().Fill(-1);
        for (var at = 0; at < items.Length; at++)
        {
            places[items[at]] = at;
        }

        return places;
    }

    private float GetWeight(History history, int at)
    {
        var idf = _idf[history.Items[at]];
        return history.Weights[at] * idf * idf;
    }

    private float Norm(ReadOnlySpan<int> items, ReadOnlySpan<float> weights)
    {
        var sum = 0f;
        for (var at = 0; at < items.Length; at++)
        {
            var value = weights[at] * _idf[items[at]];
            sum += value * value;
        }

        return MathF.Sqrt(sum);
    }

    private sealed record Neighbourhood(int[] Items, float[] Weights, ScoredItem[] Nearest);
}

/// <summary>Settings of <see cref="UserNeighbours"/>.</summary>
public sealed record UserNeighboursOptions
{
    /// <summary>The number of nearest users, at least 1. Default 200.</summary>
    public int Neighbours { get; init; } = 200;

    /// <summary>Added to the denominator of the cosine; damps users who share little. 0 is off. Default 5.</summary>
    public float Shrinkage { get; init; } = 5;
}

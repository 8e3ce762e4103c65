using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Serves a neural collaborative filtering model, which scores an item given a history.</summary>
/// <remarks>
/// <para>
/// Source: He et al., "Neural collaborative filtering", WWW 2017 (NeuMF: an element-wise product alongside two layers).
/// The user vector is not learned but computed from the history's items as Σ w a / ‖w‖, as in Xue et al., "Deep
/// item-based collaborative filtering for top-N recommendation", TOIS 2019. New and anonymous visitors are therefore
/// served like known ones, and events take effect immediately. The training service trains it.
/// </para>
/// <para>
/// Cost per history: O(history · factors + items · (factors · width + width · second)), a few milliseconds for
/// thousands of items. Memory: items · (4 · factors + width) floats. Deterministic.
/// </para>
/// </remarks>
public sealed class NeuralFactors : IRecommender
{
    internal const string KindName = "ncf";

    private readonly string[] _itemIds;
    private readonly NeuralFactorsWeights _net;

    // Each item's precomputed contribution to the first layer, items × width.
    private readonly float[] _itemFirst;

    /// <param name="itemIds">Id of each item.</param>
    /// <param name="weights">The trained weights.</param>
    /// <exception cref="ArgumentException">The shapes do not fit.</exception>
    public NeuralFactors(IReadOnlyList<string> itemIds, NeuralFactorsWeights weights)
    {
        weights.Validate(itemIds.Count);
        _itemIds = [.. itemIds];
        _net = weights;
        var width = weights.First.Outputs;
        _itemFirst = new float[itemIds.Count * width];
        for (var item = 0; item < itemIds.Count; item++)
        {
            for (var unit = 0; unit < width; unit++)
            {
                _itemFirst[(item * width) + unit] = TensorPrimitives.Dot(
                    weights.First.Row(unit)[weights.Factors..], Vector(weights.Items, item)[weights.Factors..]);
            }
        }
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>Scores each item by the log-odds that it comes next, relative to a random item.</summary>
    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        history.Validate(_itemIds.Length);
        scores.Clear();
        if (history.Length == 0)
        {
            return;
        }

        var pass = new NeuralFactorsPass(_net, User(history));
        for (var item = 0; item < scores.Length; item++)
        {
            scores[item] = pass.Run(Vector(_net.Items, item), ItemFirst(item));
        }
    }

    /// <summary>
    /// Computes gradient × weight attributions for the history items. They are comparable with each other but do not
    /// sum to the score.
    /// </summary>
    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        history.Validate(_itemIds.Length);
        var pass = new NeuralFactorsPass(_net, User(history));
        var scale = Embeddings.InverseLength(history.Weights);
        for (var row = 0; row < items.Length; row++)
        {
            pass.Run(Vector(_net.Items, items[row]), ItemFirst(items[row]));
            var byUser = pass.BackToUser(Vector(_net.Items, items[row]));
            for (var at = 0; at < history.Length; at++)
            {
                var slope = TensorPrimitives.Dot(Vector(_net.History, history.Items[at]), byUser);
                contributions[(row * history.Length) + at] = history.Weights[at] * scale * slope;
            }
        }
    }

    /// <summary>The cosine similarity of the target item embeddings.</summary>
    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores) =>
        Embeddings.Cosines(_net.Items, 2 * _net.Factors, item, scores[.._itemIds.Length]);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer) => _net.Write(writer);

    internal static NeuralFactors ReadBody(BinaryReader reader, string[] itemIds) =>
        new(itemIds, NeuralFactorsWeights.Read(reader, itemIds.Length));

    private ReadOnlySpan<float> Vector(float[] vectors, int item) =>
        vectors.AsSpan(item * 2 * _net.Factors, 2 * _net.Factors);

    private ReadOnlySpan<float> ItemFirst(int item) =>
        _itemFirst.AsSpan(item * _net.First.Outputs, _net.First.Outputs);

    // Items are sorted, so that the result is bit-identical for any order of the history.
    private float[] User(History history)
    {
        var (items, weights) = (history.Items.ToArray(), history.Weights.ToArray());
        Array.Sort(items, weights);
        var scale = Embeddings.InverseLength(weights);
        var user = new float[2 * _net.Factors];
        for (var at = 0; at < items.Length; at++)
        {
            TensorPrimitives.MultiplyAdd(Vector(_net.History, items[at]), weights[at] * scale, user, user);
        }

        return user;
    }
}

/// <summary>The layers of <see cref="NeuralFactors"/> for one user, item by item.</summary>
internal sealed class NeuralFactorsPass
{
    private readonly NeuralFactorsWeights _net;
    private readonly float[] _userProduct;
    private readonly float[] _userFirst;
    private readonly float[] _first;
    private readonly float[] _second;

    public NeuralFactorsPass(NeuralFactorsWeights net, float[] user)
    {
        _net = net;
        _first = new float[net.First.Outputs];
        _second = new float[net.Second.Outputs];
        _userProduct = new float[net.Factors];
        TensorPrimitives.Multiply(user.AsSpan(0, net.Factors), ByProduct, _userProduct);
        _userFirst = [.. net.First.Bias];
        for (var unit = 0; unit < _userFirst.Length; unit++)
        {
            _userFirst[unit] += TensorPrimitives.Dot(net.First.Row(unit)[..net.Factors], user.AsSpan(net.Factors));
        }
    }

    private ReadOnlySpan<float> ByProduct => _net.Output.Row(0)[.._net.Factors];

    private ReadOnlySpan<float> BySecond => _net.Output.Row(0)[_net.Factors..];

    public float Run(ReadOnlySpan<float> item, ReadOnlySpan<float> itemFirst)
    {
        TensorPrimitives.Add(_userFirst, itemFirst, _first);
        TensorPrimitives.Max(_first, 0f, _first);
        _net.Second.Apply(_first, _second);
        TensorPrimitives.Max(_second, 0f, _second);
        return TensorPrimitives.Dot(_userProduct, item[.._net.Factors])
            + TensorPrimitives.Dot(BySecond, _second) + _net.Output.Bias[0] + _net.Shift;
    }

    // Must be called after Run.
    public float[] BackToUser(ReadOnlySpan<float> item)
    {
        var bySecond = new float[_second.Length];
        for (var unit = 0; unit < bySecond.Length; unit++)
        {
            bySecond[unit] = _second[unit] > 0 ? BySecond[unit] : 0;
        }

        var byFirst = new float[_first.Length];
        _net.Second.AddTransposed(bySecond, byFirst);
        for (var unit = 0; unit < byFirst.Length; unit++)
        {
            byFirst[unit] = _first[unit] > 0 ? byFirst[unit] : 0;
        }

        var byInput = new float[2 * _net.Factors];
        _net.First.AddTransposed(byFirst, byInput);
        var byUser = new float[2 * _net.Factors];
        TensorPrimitives.Multiply(ByProduct, item[.._net.Factors], byUser.AsSpan(0, _net.Factors));
        byInput.AsSpan(0, _net.Factors).CopyTo(byUser.AsSpan(_net.Factors));
        return byUser;
    }
}

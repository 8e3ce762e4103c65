using System.Numerics.Tensors;
using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Scores an item by the cosine between its embedding and the weighted sum of a history's.</summary>
/// <remarks>
/// <para>
/// <c>next-item</c> learns to predict what follows each prefix of a history, in which the n-th newest item counts
/// n^−decay. <c>two-tower</c> ignores order and learns to predict a random part of a history from the rest.
/// </para>
/// <para>
/// Sources: Covington et al., "Deep neural networks for YouTube recommendations", RecSys 2016; Hou et al., "CORE",
/// SIGIR 2022; Wu et al., "On the effectiveness of sampled softmax loss for item recommendation", TOIS 2024.
/// </para>
/// <para>
/// Cost: fit O(epochs · examples · negatives · factors); memory 8 · items · factors bytes; score O(items · factors).
/// Deterministic for a seed. Items without interactions score 0.
/// </para>
/// </remarks>
public sealed class SoftmaxEmbeddings : IRecommender
{
    internal const string NextItemKind = "next-item";
    internal const string TwoTowerKind = "two-tower";

    /// <summary>The number of newest items that <c>next-item</c> reads.</summary>
    internal const int MaxContext = 20;

    private readonly string[] _itemIds;
    private readonly int _length;
    private readonly float _decay;
    private readonly float[] _inputs;
    private readonly float[] _outputs;
    private readonly Lazy<PackedMatrix> _packed;

    private SoftmaxEmbeddings(string kind, string[] itemIds, int length, float decay, float[] inputs, float[] outputs)
    {
        Kind = kind;
        (_itemIds, _length, _decay, _inputs, _outputs) = (itemIds, length, decay, inputs, outputs);
        _packed = new(() => PackedMatrix.PackTransposed(outputs, length, length, itemIds.Length));
    }

    /// <inheritdoc/>
    public string Kind { get; }

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <inheritdoc/>
    public bool UsesOrder => Kind == NextItemKind;

    /// <summary>Learns the embeddings.</summary>
    internal static SoftmaxEmbeddings Fit(
        HistorySet histories, IReadOnlyList<string> itemIds, SoftmaxOptions options, CancellationToken cancellation)
    {
        var (inputs, outputs) = new SoftmaxTraining(histories, itemIds.Count, options).Run(cancellation);
        var kind = options.UsesOrder ? NextItemKind : TwoTowerKind;
        return new(kind, [.. itemIds], Vectors.Padded(options.Factors), options.Decay, inputs, outputs);
    }

    /// <inheritdoc/>
    public unsafe void Score(History history, Span<float> scores)
    {
        var visitor = new float[_length];
        FoldIn(history, visitor);
        fixed (float* rows = _outputs, x = visitor, dots = scores[.._itemIds.Length])
        {
            Vectors.Dots(rows, _itemIds.Length, _length, x, dots);
        }
    }

    /// <inheritdoc/>
    public void ScoreMany(HistorySet histories, ReadOnlySpan<int> users, Span<float> scores)
    {
        var visitors = new float[users.Length * _length];
        for (var at = 0; at < users.Length; at++)
        {
            FoldIn(histories.Get(users[at]), Row(visitors, at));
        }

        scores.Clear();
        _packed.Value.MultiplyAdd(visitors, _length, scores, _itemIds.Length, users.Length);
    }

    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        var scale = FoldIn(history, new float[_length]);
        for (var at = 0; at < history.Length; at++)
        {
            var weight = scale * Weight(history, at);
            for (var row = 0; row < items.Length; row++)
            {
                contributions[(row * history.Length) + at] =
                    weight * TensorPrimitives.Dot(Row(_inputs, history.Items[at]), Row(_outputs, items[row]));
            }
        }
    }

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores) => Score(new[] { item }, scores);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        writer.Write(_length);
        writer.Write(_decay);
        RecommenderFormat.WriteArray<float>(writer, _inputs);
        RecommenderFormat.WriteArray<float>(writer, _outputs);
    }

    internal static SoftmaxEmbeddings ReadBody(string kind, BinaryReader reader, string[] itemIds)
    {
        var (length, decay) = (reader.ReadInt32(), reader.ReadSingle());
        float[] Table() => RecommenderFormat.ReadArray<float>(reader, (long)itemIds.Length * length);
        return length > 0 && length % Vectors.Lanes == 0
            ? new SoftmaxEmbeddings(kind, itemIds, length, decay, Table(), Table())
            : throw new InvalidDataException($"Vectors of {length} numbers.");
    }

    /// <summary>Scales a vector to unit length and returns the factor, which is 0 for a zero vector.</summary>
    internal static float Normalise(Span<float> vector)
    {
        var scale = TensorPrimitives.Norm(vector) is > 1e-12f and var norm ? 1 / norm : 0;
        TensorPrimitives.Multiply(vector, scale, vector);
        return scale;
    }

    private float FoldIn(History history, Span<float> visitor)
    {
        history.Validate(_itemIds.Length);
        for (var at = 0; at < history.Length; at++)
        {
            TensorPrimitives.MultiplyAdd(Row(_inputs, history.Items[at]), Weight(history, at), visitor, visitor);
        }

        return Normalise(visitor);
    }

    private float Weight(History history, int at) => !UsesOrder ? history.Weights[at]
        : history.Length - at > MaxContext ? 0
        : history.Weights[at] * MathF.Pow(history.Length - at, -_decay);

    private Span<float> Row(float[] table, int row) => table.AsSpan(row * _length, _length);
}

/// <summary>Settings of <see cref="SoftmaxEmbeddings"/>.</summary>
internal sealed record SoftmaxOptions
{
    public required bool UsesOrder { get; init; }

    public required int Factors { get; init; }

    public required int Epochs { get; init; }

    /// <summary>The number of sampled items that the examples of a batch share.</summary>
    public required int Negatives { get; init; }

    /// <summary>The divisor of the cosines in the softmax, at least 0.02.</summary>
    public required float Temperature { get; init; }

    public required float LearningRate { get; init; }

    /// <summary>The share of a history that an example does not see.</summary>
    public required float Dropout { get; init; }

    /// <summary>The exponent by which an item's weight falls with its position from the end.</summary>
    public float Decay { get; init; }

    /// <summary>The weight of each later target relative to the one before it.</summary>
    public float Lookahead { get; init; }

    /// <summary>The learning rate of an item's output offset, relative to that of its embedding.</summary>
    public required float OffsetRate { get; init; }

    public required int Seed { get; init; }

    public required int Threads { get; init; }
}

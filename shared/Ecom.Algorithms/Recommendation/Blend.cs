using System.Buffers;
using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>An ensemble that scores items by the weighted sum of its members' standardised scores.</summary>
/// <remarks>
/// <para>
/// Each member's scores for a visitor are divided by their standard deviation over all items, so that different scales
/// can be added. They are not centred, which would not change the ranking. The weights are learned on held-out data by
/// <see cref="Tuning.BlendWeights"/>.
/// </para>
/// <para>
/// Ordered histories decay: an item counts <c>recency</c> times as much as the next newer one, except for members
/// that use the order themselves. Visitors without a history get the members' non-personalised scores.
/// </para>
/// <para>
/// Contributions come from the members, so they are exact where the members' are.
/// </para>
/// </remarks>
public sealed class Blend : IRecommender
{
    internal const string KindName = "blend";

    private readonly string[] _itemIds;
    private readonly IRecommender[] _members;
    private readonly float[] _weights;
    private readonly float _recency;

    /// <summary>Combines models.</summary>
    /// <param name="members">At least one; all know the same items.</param>
    /// <param name="weights">Weight of each; may be negative.</param>
    /// <param name="recency">In (0, 1]; 1 leaves histories as they are.</param>
    /// <exception cref="ArgumentException">Lengths differ, or the members do not know the same items.</exception>
    public Blend(IReadOnlyList<IRecommender> members, IReadOnlyList<float> weights, float recency)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(recency);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(recency, 1);
        if (members.Count == 0 || weights.Count != members.Count)
        {
            throw new ArgumentException("A blend needs members, and a weight for each.", nameof(members));
        }

        if (members.Any(member => !member.ItemIds.SequenceEqual(members[0].ItemIds)))
        {
            throw new ArgumentException("The members must know the same items.", nameof(members));
        }

        _itemIds = [.. members[0].ItemIds];
        _members = [.. members];
        _weights = [.. weights];
        _recency = recency;
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>The members, in the order of their weights.</summary>
    public IReadOnlyList<IRecommender> Members => _members;

    /// <summary>Weight of each member.</summary>
    public IReadOnlyList<float> Weights => _weights;

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        var faded = history.Decay(_recency);
        var rented = ArrayPool<float>.Shared.Rent(_itemIds.Length);
        var own = rented.AsSpan(0, _itemIds.Length);
        scores.Clear();
        for (var member = 0; member < _members.Length; member++)
        {
            _members[member].Score(_members[member].UsesOrder ? history : faded, own);
            var scale = _weights[member] * InverseDeviation(own);
            TensorPrimitives.MultiplyAdd(own, scale, scores, scores);
        }

        ArrayPool<float>.Shared.Return(rented);
    }

    /// <inheritdoc/>
    public void ScoreMany(HistorySet histories, ReadOnlySpan<int> users, Span<float> scores)
    {
        var (items, faded) = (_itemIds.Length, histories.Decay(_recency));
        // This buffer can be megabytes and is needed thousands of times, so it is pooled to limit garbage.
        var rented = ArrayPool<float>.Shared.Rent(users.Length * items);
        var own = rented.AsSpan(0, users.Length * items);
        scores.Clear();
        for (var member = 0; member < _members.Length; member++)
        {
            _members[member].ScoreMany(_members[member].UsesOrder ? histories : faded, users, own);
            for (var at = 0; at < users.Length; at++)
            {
                var part = own.Slice(at * items, items);
                var sum = scores.Slice(at * items, items);
                TensorPrimitives.MultiplyAdd(part, _weights[member] * InverseDeviation(part), sum, sum);
            }
        }

        ArrayPool<float>.Shared.Return(rented);
    }

    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        var faded = history.Decay(_recency);
        var rented = ArrayPool<float>.Shared.Rent(_itemIds.Length);
        var own = rented.AsSpan(0, _itemIds.Length);
        var parts = new float[items.Length * history.Length];
        contributions.Clear();
        for (var member = 0; member < _members.Length; member++)
        {
            var read = _members[member].UsesOrder ? history : faded;
            _members[member].Score(read, own);
            _members[member].Contributions(read, items, parts);
            var scale = _weights[member] * InverseDeviation(own);
            TensorPrimitives.MultiplyAdd(parts, scale, contributions, contributions);
        }

        ArrayPool<float>.Shared.Return(rented);
    }

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores)
    {
        var rented = ArrayPool<float>.Shared.Rent(_itemIds.Length);
        var own = rented.AsSpan(0, _itemIds.Length);
        scores.Clear();
        for (var member = 0; member < _members.Length; member++)
        {
            var scale = ScoreSimilar(member, item, own);
            TensorPrimitives.MultiplyAdd(own, scale, scores, scores);
        }

        ArrayPool<float>.Shared.Return(rented);
    }

    /// <summary>Returns the part of each similarity to an item that comes from attributes instead of events.</summary>
    public float[] GetContentScores(int item, int[] others)
    {
        var member = Array.FindIndex(_members, one => one is ContentSimilarity);
        if (member < 0)
        {
            return new float[others.Length];
        }

        var own = ArrayPool<float>.Shared.Rent(_itemIds.Length);
        var scale = ScoreSimilar(member, item, own.AsSpan(0, _itemIds.Length));
        var scores = Array.ConvertAll(others, other => scale * own[other]);
        ArrayPool<float>.Shared.Return(own);
        return scores;
    }

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        writer.Write(_recency);
        RecommenderFormat.WriteArray<float>(writer, _weights);
        foreach (var member in _members)
        {
            writer.Write(member.Kind);
            member.WriteBody(writer);
        }
    }

    internal static Blend ReadBody(BinaryReader reader, string[] itemIds)
    {
        var recency = reader.ReadSingle();
        var count = reader.ReadInt32();
        if (count is < 1 or > 100 || !(recency is > 0 and <= 1))
        {
            throw new InvalidDataException($"A blend of {count} members with recency {recency}.");
        }

        var weights = new float[count];
        for (var member = 0; member < count; member++)
        {
            weights[member] = reader.ReadSingle();
        }

        var members = new IRecommender[count];
        for (var member = 0; member < count; member++)
        {
            members[member] = RecommenderFormat.ReadBody(reader.ReadString(), reader, itemIds);
        }

        return new Blend(members, weights, recency);
    }

    /// <summary>1 / standard deviation, 0 where all scores are equal.</summary>
    internal static float InverseDeviation(ReadOnlySpan<float> scores)
    {
        if (scores.IsEmpty)
        {
            return 0;
        }

        var mean = TensorPrimitives.Sum(scores) / scores.Length;
        var variance = (TensorPrimitives.SumOfSquares(scores) / scores.Length) - (mean * mean);
        return variance > 1e-20f ? 1 / MathF.Sqrt(variance) : 0;
    }

    // Writes a member's similarities, and returns their factor in the blend. A negative weight corrects the other
    // members' scores for a history, and does not mean dissimilarity.
    private float ScoreSimilar(int member, int item, Span<float> scores)
    {
        _members[member].Similar(item, scores);
        scores[item] = 0;
        return Math.Max(0, _weights[member]) * InverseDeviation(scores);
    }
}

using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>A variational autoencoder at work: a history is encoded, and its reconstruction scores all items.</summary>
/// <remarks>
/// <para>Source: Liang et al., "Variational autoencoders for collaborative filtering", WWW 2018; encoder of Shenbin et
/// al., "RecVAE", WSDM 2020. It is trained elsewhere (Ecom.Algorithms.Deep); this is the forward pass over its weights
/// in plain code, so that serving needs no library.</para>
/// <para>x = history weights of length 1; h₁ = LN(swish(W₁x)), hₖ = LN(swish(Wₖhₖ₋₁ + h₁ + … + hₖ₋₁)); the mean of the
/// latent vector is affine in the last of them, the scores are affine in the mean. Known, new and anonymous visitors
/// are served alike: there is no user in it.</para>
/// <para>Cost of a history: O(history · hidden + layers · hidden² + items · latent). Memory: items · (hidden + latent)
/// + layers · hidden² floats. Deterministic.</para>
/// </remarks>
public sealed class AutoencoderRecommender : IRecommender
{
    internal const string KindName = "vae";

    private const int Steps = 4;

    private readonly string[] _itemIds;
    private readonly AutoencoderWeights _net;

    /// <param name="itemIds">Id of each item.</param>
    /// <param name="weights">What was trained.</param>
    /// <exception cref="ArgumentException">The shapes do not fit.</exception>
    public AutoencoderRecommender(IReadOnlyList<string> itemIds, AutoencoderWeights weights)
    {
        ArgumentNullException.ThrowIfNull(itemIds);
        ArgumentNullException.ThrowIfNull(weights);
        weights.Check(itemIds.Count);
        _itemIds = [.. itemIds];
        _net = weights;
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>
    /// The log of how many times likelier each item is than one drawn at random: above 0 when the history speaks for
    /// it.
    /// </summary>
    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        history.Check(_itemIds.Length);
        if (history.Length == 0)
        {
            scores.Clear();
            return;
        }

        ScoreAll(Encode(history).Mean, scores);
    }

    /// <summary>
    /// Integrated gradients (Sundararajan, Taly and Yan, ICML 2017) of the decoder's output on the way from no history
    /// to this one, in four steps: nearly adds up to what the history adds to that output. What all items have in
    /// common, the mean likelihood, is left out.
    /// </summary>
    /// <inheritdoc/>
    public void Contributions(History history, int item, Span<float> contributions) =>
        ContributionsOfMany(history, [item], contributions);

    /// <inheritdoc/>
    public void ContributionsOfMany(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        history.Check(_itemIds.Length);
        contributions.Clear();
        var weights = history.Weights;
        var unit = InverseLength(weights);
        var encoding = new AutoencoderPass(_net);
        for (var step = 0; step < Steps; step++)
        {
            encoding.Run(history.Items, weights, unit * (step + 0.5f) / Steps);
            for (var row = 0; row < items.Length; row++)
            {
                var byFirst = encoding.BackToFirst(_net.Decoder.Row(items[row]));
                for (var at = 0; at < history.Length; at++)
                {
                    var slope = TensorPrimitives.Dot(Input(history.Items[at]), byFirst.AsSpan());
                    contributions[(row * history.Length) + at] += weights[at] * unit * slope / Steps;
                }
            }
        }
    }

    /// <summary>Cosine of the decoder's vectors.</summary>
    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores)
    {
        var own = _net.Decoder.Row(item);
        var length = TensorPrimitives.Norm(own);
        for (var other = 0; other < _itemIds.Length; other++)
        {
            var row = _net.Decoder.Row(other);
            var lengths = length * TensorPrimitives.Norm(row);
            scores[other] = lengths > 0 ? TensorPrimitives.Dot(own, row) / lengths : 0;
        }
    }

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer) => _net.Write(writer);

    internal static AutoencoderRecommender ReadBody(BinaryReader reader, string[] itemIds) =>
        new(itemIds, AutoencoderWeights.Read(reader, itemIds.Length));

    private static float InverseLength(ReadOnlySpan<float> weights)
    {
        var squares = TensorPrimitives.SumOfSquares(weights);
        return squares > 0 ? 1 / MathF.Sqrt(squares) : 0;
    }

    private ReadOnlySpan<float> Input(int item) => _net.Inputs.AsSpan(item * _net.Hidden, _net.Hidden);

    // In ascending order of the items, so that the order of a history changes no bit of a sum.
    private AutoencoderPass Encode(History history)
    {
        var items = history.Items.ToArray();
        var weights = history.Weights.ToArray();
        Array.Sort(items, weights);
        var encoding = new AutoencoderPass(_net);
        encoding.Run(items, weights, InverseLength(weights));
        return encoding;
    }

    private void ScoreAll(ReadOnlySpan<float> mean, Span<float> scores)
    {
        _net.Decoder.Apply(mean, scores);
        var highest = TensorPrimitives.Max((ReadOnlySpan<float>)scores);
        var sum = 0.0;
        foreach (var score in scores)
        {
            sum += Math.Exp(score - highest);
        }

        TensorPrimitives.Subtract(scores, highest + (float)Math.Log(sum / scores.Length), scores);
    }
}

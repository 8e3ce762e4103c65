using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Serves a variational autoencoder, which scores all items by reconstructing a history.</summary>
/// <remarks>
/// <para>Source: Liang et al., "Variational autoencoders for collaborative filtering", WWW 2018; encoder of Shenbin et
/// al., "RecVAE", WSDM 2020. The training service trains it; this is the forward pass over its weights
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
    /// <param name="weights">The trained weights.</param>
    /// <exception cref="ArgumentException">The shapes do not fit.</exception>
    public AutoencoderRecommender(IReadOnlyList<string> itemIds, AutoencoderWeights weights)
    {
        weights.Validate(itemIds.Count);
        _itemIds = [.. itemIds];
        _net = weights;
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>
    /// Scores each item by its log-likelihood ratio against a uniformly random item; positive if the history favours
    /// it.
    /// </summary>
    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        history.Validate(_itemIds.Length);
        if (history.Length == 0)
        {
            scores.Clear();
            return;
        }

        ScoreAll(Encode(history).Mean, scores);
    }

    /// <summary>
    /// Computes integrated gradients (Sundararajan, Taly and Yan, ICML 2017) of the decoder output from the empty
    /// history, in four steps. They approximately sum to the history's effect on that output. The normalisation shared
    /// by all items is excluded.
    /// </summary>
    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        history.Validate(_itemIds.Length);
        contributions.Clear();
        var weights = history.Weights;
        var unit = Embeddings.InverseLength(weights);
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
    public void Similar(int item, Span<float> scores) =>
        Embeddings.Cosines(_net.Decoder.Weights, _net.Decoder.Inputs, item, scores[.._itemIds.Length]);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer) => _net.Write(writer);

    internal static AutoencoderRecommender ReadBody(BinaryReader reader, string[] itemIds) =>
        new(itemIds, AutoencoderWeights.Read(reader, itemIds.Length));

    private ReadOnlySpan<float> Input(int item) => _net.Inputs.AsSpan(item * _net.Hidden, _net.Hidden);

    // Items are sorted, so that the result is bit-identical for any order of the history.
    private AutoencoderPass Encode(History history)
    {
        var items = history.Items.ToArray();
        var weights = history.Weights.ToArray();
        Array.Sort(items, weights);
        var encoding = new AutoencoderPass(_net);
        encoding.Run(items, weights, Embeddings.InverseLength(weights));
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

/// <summary>One forward pass of the encoder, with each layer's input and output and the latent mean.</summary>
internal sealed class AutoencoderPass(AutoencoderWeights net)
{
    private readonly int _hidden = net.Hidden;

    // Before the swish, and after the norm, layer by layer.
    private readonly float[] _before = new float[net.NormScales.Count * net.Hidden];
    private readonly float[] _after = new float[net.NormScales.Count * net.Hidden];
    private readonly float[] _sum = new float[net.Hidden];

    public float[] Mean { get; } = new float[net.Mean.Outputs];

    public void Run(ReadOnlySpan<int> items, ReadOnlySpan<float> weights, float scale)
    {
        var first = Before(0);
        net.InputBias.CopyTo(first);
        for (var at = 0; at < items.Length; at++)
        {
            TensorPrimitives.MultiplyAdd(
                net.Inputs.AsSpan(items[at] * _hidden, _hidden), weights[at] * scale, first, first);
        }

        _sum.AsSpan().Clear();
        for (var layer = 0; layer < net.NormScales.Count; layer++)
        {
            if (layer > 0)
            {
                net.Deeper[layer - 1].Apply(After(layer - 1), Before(layer));
                TensorPrimitives.Add(Before(layer), _sum, Before(layer));
            }

            Activate(layer);
            TensorPrimitives.Add(_sum, After(layer), _sum);
        }

        net.Mean.Apply(After(net.NormScales.Count - 1), Mean);
    }

    /// <summary>
    /// Returns the gradient of a linear function of the mean with respect to the first layer's pre-activation.
    /// </summary>
    public float[] BackToFirst(ReadOnlySpan<float> byMean)
    {
        var byAfter = new float[_hidden];
        var byBefore = new float[_hidden];
        var byAllLater = new float[_hidden];
        net.Mean.AddTransposed(byMean, byAfter);
        for (var layer = net.NormScales.Count - 1; ; layer--)
        {
            BackThroughActivation(layer, byAfter, byBefore);
            if (layer == 0)
            {
                return byBefore;
            }

            // Each layer's output is part of the input of every later layer.
            TensorPrimitives.Add(byAllLater, byBefore, byAllLater);
            byAllLater.CopyTo(byAfter, 0);
            net.Deeper[layer - 1].AddTransposed(byBefore, byAfter);
        }
    }

    private Span<float> Before(int layer) => _before.AsSpan(layer * _hidden, _hidden);

    private Span<float> After(int layer) => _after.AsSpan(layer * _hidden, _hidden);

    private void Activate(int layer)
    {
        var y = After(layer);
        TensorPrimitives.Sigmoid(Before(layer), y);
        TensorPrimitives.Multiply(y, Before(layer), y);
        TensorPrimitives.Subtract(y, Average(y), y);
        TensorPrimitives.Multiply(y, 1 / MathF.Sqrt(Variance(y) + net.NormEpsilon), y);
        TensorPrimitives.MultiplyAdd(y, net.NormScales[layer], net.NormShifts[layer], y);
    }

    // y = scale · (s − mean) / deviation + shift, s = swish(x).
    private void BackThroughActivation(int layer, ReadOnlySpan<float> byAfter, Span<float> byBefore)
    {
        var x = Before(layer);
        var centred = new float[_hidden];
        TensorPrimitives.Sigmoid(x, centred);
        TensorPrimitives.Multiply(centred, x, centred);
        TensorPrimitives.Subtract(centred, Average(centred), centred);
        var inverse = 1 / MathF.Sqrt(Variance(centred) + net.NormEpsilon);
        TensorPrimitives.Multiply(centred, inverse, centred);
        TensorPrimitives.Multiply(byAfter, net.NormScales[layer], byBefore);
        var (mean, along) = (Average(byBefore), TensorPrimitives.Dot(byBefore, centred) / _hidden);
        for (var at = 0; at < _hidden; at++)
        {
            var bySwish = inverse * (byBefore[at] - mean - (centred[at] * along));
            var sigmoid = 1 / (1 + MathF.Exp(-x[at]));
            byBefore[at] = bySwish * sigmoid * (1 + (x[at] * (1 - sigmoid)));
        }
    }

    private static float Average(ReadOnlySpan<float> values) => TensorPrimitives.Sum(values) / values.Length;

    // The values must have mean 0.
    private static float Variance(ReadOnlySpan<float> values) =>
        TensorPrimitives.SumOfSquares(values) / values.Length;
}

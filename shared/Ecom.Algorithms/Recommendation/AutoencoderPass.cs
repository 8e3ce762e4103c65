using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>One encoding: what each layer got, what it gave, and the latent mean.</summary>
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

    /// <summary>Gradient of a linear function of the mean by what the first layer gets.</summary>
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

            // Each layer stands in the sum that every later one gets.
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

    // Of values whose mean is 0.
    private static float Variance(ReadOnlySpan<float> values) =>
        TensorPrimitives.SumOfSquares(values) / values.Length;
}

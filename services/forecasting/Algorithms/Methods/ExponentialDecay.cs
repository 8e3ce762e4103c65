using System.Numerics.Tensors;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Computes an exponentially decayed sum over the last half year of a series.</summary>
/// <param name="halfLife">The half-life, in days.</param>
public sealed class ExponentialDecay(double halfLife)
{
    /// <summary>The window length, in days.</summary>
    public const int Days = 182;

    private readonly double[] _weights =
        [.. Enumerable.Range(1, Days).Select(day => Math.Pow(0.5, (Days - day) / halfLife))];

    /// <summary>The weighted sum, in which the last day counts in full.</summary>
    /// <param name="values">One value per day, oldest first.</param>
    public double Sum(ReadOnlySpan<double> values)
    {
        var count = Math.Min(values.Length, Days);
        return count == 0 ? 0 : TensorPrimitives.Dot(values[^count..], _weights.AsSpan(Days - count));
    }
}

using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>Adds up the last half year of a series; older days count less.</summary>
/// <param name="halfLife">Days after which one counts half.</param>
public sealed class FadingMemory(double halfLife)
{
    /// <summary>Days that count at all.</summary>
    public const int Days = 182;

    private readonly double[] _weights =
        [.. Enumerable.Range(1, Days).Select(day => Math.Pow(0.5, (Days - day) / halfLife))];

    /// <summary>The weighted sum, in which the last day counts in full.</summary>
    /// <param name="values">One a day, oldest first.</param>
    public double Sum(ReadOnlySpan<double> values)
    {
        var count = Math.Min(values.Length, Days);
        return count == 0 ? 0 : TensorPrimitives.Dot(values[^count..], _weights.AsSpan(Days - count));
    }
}

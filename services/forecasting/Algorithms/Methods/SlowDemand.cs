using System.Numerics.Tensors;
using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Models the demand distribution of slow sellers, for which most periods have no sales.</summary>
/// <remarks>
/// Averages a smoothed mean and the means of the last 12 and 24 periods, scaled by the growth of all products. Counts
/// are negative binomial (Snyder, Ord and Beaumont, "Forecasting the intermittent demand for slow-moving inventories",
/// Int. J. of Forecasting 2012). A point forecast is of little use here, because always predicting zero minimises the
/// absolute error.
/// </remarks>
public sealed class SlowDemand
{
    private const double Weight = 0.15;
    private const int ShortWindow = 12;
    private const int LongWindow = 24;
    private const double MaxGrowth = 1.5;

    private readonly double _growth;

    private SlowDemand(double growth) => _growth = growth;

    /// <summary>Estimates the growth factor from the ratio of actual to forecast sales across all products.</summary>
    /// <param name="series">Units a period, oldest first.</param>
    /// <param name="horizon">The number of most recent periods to compare, at least 1.</param>
    public static SlowDemand Learn(IEnumerable<double[]> series, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(horizon, 1);
        var (expected, sold) = (0.0, 0.0);
        foreach (var units in series.Where(units => units.Length >= horizon + ShortWindow))
        {
            expected += horizon * Mean(units.AsSpan(..^horizon));
            sold += TensorPrimitives.Sum(units.AsSpan(^horizon..));
        }

        return new SlowDemand(expected > 0 ? Math.Clamp(sold / expected, 1 / MaxGrowth, MaxGrowth) : 1);
    }

    /// <summary>Expected units of a coming period.</summary>
    public double Expected(ReadOnlySpan<double> history) => _growth * Mean(history);

    /// <summary>Returns a quantile of the total demand over the coming periods.</summary>
    /// <param name="history">Oldest first, at least one period.</param>
    /// <param name="level">In (0, 1).</param>
    /// <param name="periods">Periods together, at least 1.</param>
    public double Quantile(ReadOnlySpan<double> history, double level, int periods = 1)
    {
        var mean = periods * Expected(history);
        var deviation = TensorPrimitives.StdDev(Last(history, LongWindow));

        // The variance is at least that of a Poisson distribution.
        return NegativeBinomial.Quantile(mean, Math.Max(periods * deviation * deviation, 1.0001 * mean), level);
    }

    private static double Mean(ReadOnlySpan<double> history)
    {
        if (history.IsEmpty)
        {
            return 0;
        }

        var first = Math.Min(ShortWindow, history.Length);
        var smoothed = TensorPrimitives.Average(history[..first]);
        foreach (var units in history[first..])
        {
            smoothed += Weight * (units - smoothed);
        }

        var late = TensorPrimitives.Average(Last(history, ShortWindow));
        return (smoothed + late + TensorPrimitives.Average(Last(history, LongWindow))) / 3;
    }

    private static ReadOnlySpan<double> Last(ReadOnlySpan<double> values, int count) =>
        values[Math.Max(0, values.Length - count)..];
}

using System.Numerics.Tensors;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>The demand baseline: the mean of recent periods, with a seasonal profile.</summary>
/// <remarks>
/// Several windows are averaged, because a short one adapts quickly and a long one is more stable. A shorter history is
/// used in full. The profile comes from the longest window, counts as far as it rests on many periods with sales, and
/// preserves each season's total.
/// </remarks>
/// <param name="season">Periods of a season, at least 1 (1: none).</param>
/// <param name="windows">Periods of each window, at least 1, the longest last.</param>
public sealed class RecentMean(int season, params int[] windows) : IForecaster
{
    // The prior profile is worth this many seasons with sales in every period.
    private const int PriorSeasons = 4;

    /// <summary>
    /// Winsorises the largest one in this many seasons, because an exceptional week does not predict the next. The
    /// default, 0, disables it.
    /// </summary>
    public int CapOneSeasonIn { get; init; }

    /// <inheritdoc/>
    public string Name => windows.Length == 1 ? $"mean-{windows[0]}" : "mean";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon) =>
        ApplySeason(Level(history), history, horizon);

    /// <summary>Distributes a level over the coming periods according to the seasonal profile.</summary>
    /// <param name="mean">The deseasonalised expected value per period.</param>
    /// <param name="history">The series, oldest first, from which the profile is estimated.</param>
    /// <param name="horizon">Periods ahead.</param>
    /// <param name="prior">A broader series of the same periods, whose profile replaces the flat prior.</param>
    public double[] ApplySeason(
        double mean, ReadOnlySpan<double> history, int horizon, ReadOnlySpan<double> prior = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(season, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        var forecast = new double[horizon];
        if (mean > 0)
        {
            var shape = ComputeShape(history, prior.IsEmpty ? null : ComputeShape(prior, null));
            for (var step = 0; step < horizon; step++)
            {
                forecast[step] = mean * shape[step % season];
            }
        }

        return forecast;
    }

    /// <summary>Returns the deseasonalised expected value per period.</summary>
    public double Level(ReadOnlySpan<double> history)
    {
        var mean = 0.0;
        foreach (var window in windows)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(window, 1, nameof(windows));
            mean += ComputeLevel(Last(history, window)) / windows.Length;
        }

        return mean;
    }

    // The mean, or the winsorised mean of complete seasons.
    private double ComputeLevel(ReadOnlySpan<double> recent)
    {
        var cut = CapOneSeasonIn > 0 ? recent.Length / season / CapOneSeasonIn : 0;
        if (cut == 0)
        {
            return Mean(recent);
        }

        var totals = new double[recent.Length / season];
        for (var ago = 0; ago < totals.Length; ago++)
        {
            totals[ago] = TensorPrimitives.Sum(recent.Slice(recent.Length - ((ago + 1) * season), season));
        }

        // A slow seller's few sales are not exceptions, so the limit is at least its smallest season with sales.
        Array.Sort(totals);
        TensorPrimitives.Min(totals, Math.Max(totals[^(cut + 1)], Array.Find(totals, total => total > 0)), totals);
        return Mean(totals) / season;
    }

    // Factors with mean 1, starting at the period after the history. Only complete seasons are used.
    private double[] ComputeShape(ReadOnlySpan<double> history, double[]? prior)
    {
        var shape = new double[season];
        var complete = Last(history, Math.Min(history.Length, windows[^1]) / season * season);
        var (total, periodsWithSales) = (Mean(complete) * complete.Length, complete.Length - complete.Count(0));
        var weight = (double)periodsWithSales / (periodsWithSales + (PriorSeasons * season));
        for (var phase = 0; phase < season; phase++)
        {
            var sum = 0.0;
            for (var at = phase; at < complete.Length; at += season)
            {
                sum += Math.Max(0, complete[at]);
            }

            shape[phase] = total > 0 ? double.Lerp(prior?[phase] ?? 1, season * sum / total, weight) : 1;
        }

        return shape;
    }

    private static ReadOnlySpan<double> Last(ReadOnlySpan<double> history, int count) =>
        history[Math.Max(0, history.Length - count)..];

    private static double Mean(ReadOnlySpan<double> values) =>
        values.IsEmpty ? 0 : Math.Max(0, TensorPrimitives.Sum(values) / values.Length);
}

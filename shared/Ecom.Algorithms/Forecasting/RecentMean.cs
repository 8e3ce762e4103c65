using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>Continues with the mean of the last periods, in the shape of the season: the baseline for demand.</summary>
/// <remarks>
/// Several windows are averaged, since a short one is soon right after a change and a long one is steadier. A history
/// that is shorter than a window is taken whole. The shape is that of the longest window, the nearer to none the fewer
/// seasons it holds, and changes no total of a season.
/// </remarks>
/// <param name="season">Periods of a season, at least 1 (1: none).</param>
/// <param name="windows">Periods of each window, at least 1, the longest last.</param>
public sealed class RecentMean(int season, params int[] windows) : IForecaster
{
    // Seasons without any shape that are added to those seen.
    private const int Flat = 4;

    /// <summary>
    /// Of so many seasons the largest counts as the next largest: a week like no other tells little of the next ones.
    /// 0, the default: each counts as it was.
    /// </summary>
    public int OneUnusualIn { get; init; }

    /// <inheritdoc/>
    public string Name => windows.Length == 1 ? $"mean-{windows[0]}" : "mean";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon) => InShape(Level(history), history, horizon);

    /// <summary>Spreads a level over the coming periods in the shape of the season.</summary>
    /// <param name="mean">Expected value of a period, whatever its place in the season.</param>
    /// <param name="history">Oldest first; tells the shape.</param>
    /// <param name="horizon">Periods ahead.</param>
    public double[] InShape(double mean, ReadOnlySpan<double> history, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(season, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        var forecast = new double[horizon];
        if (mean > 0)
        {
            var shape = ShapeOf(Last(history, windows[^1]));
            for (var step = 0; step < horizon; step++)
            {
                forecast[step] = mean * shape[step % season];
            }
        }

        return forecast;
    }

    /// <summary>Expected value of a coming period, whatever its place in the season.</summary>
    public double Level(ReadOnlySpan<double> history)
    {
        var mean = 0.0;
        foreach (var window in windows)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(window, 1, nameof(windows));
            mean += LevelOf(Last(history, window)) / windows.Length;
        }

        return mean;
    }

    // The mean, or that of whole seasons with the largest ones cut.
    private double LevelOf(ReadOnlySpan<double> recent)
    {
        var cut = OneUnusualIn > 0 ? recent.Length / season / OneUnusualIn : 0;
        if (cut == 0)
        {
            return MeanOf(recent);
        }

        var totals = new double[recent.Length / season];
        for (var ago = 0; ago < totals.Length; ago++)
        {
            totals[ago] = TensorPrimitives.Sum(recent.Slice(recent.Length - ((ago + 1) * season), season));
        }

        Array.Sort(totals);
        totals.AsSpan(totals.Length - cut).Fill(totals[^(cut + 1)]);
        return MeanOf(totals) / season;
    }

    // Factors whose mean is 1, the first for the period after the history. Only whole seasons are looked at.
    private double[] ShapeOf(ReadOnlySpan<double> recent)
    {
        var shape = new double[season];
        var seasons = recent.Length / season;
        var whole = Last(recent, seasons * season);
        var mean = MeanOf(whole);
        for (var phase = 0; phase < season; phase++)
        {
            var sum = Flat * mean;
            for (var at = phase; at < whole.Length; at += season)
            {
                sum += Math.Max(0, whole[at]);
            }

            shape[phase] = mean > 0 ? sum / (seasons + Flat) / mean : 1;
        }

        return shape;
    }

    private static ReadOnlySpan<double> Last(ReadOnlySpan<double> history, int count) =>
        history[Math.Max(0, history.Length - count)..];

    private static double MeanOf(ReadOnlySpan<double> values) =>
        values.IsEmpty ? 0 : Math.Max(0, TensorPrimitives.Sum(values) / values.Length);
}

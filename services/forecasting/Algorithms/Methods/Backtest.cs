namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Rolling-origin back-testing, in which each forecast uses only earlier data.</summary>
/// <remarks>
/// Source: Tashman, "Out-of-sample tests of forecasting accuracy", Int. J. of Forecasting 2000; MASE: Hyndman and
/// Koehler 2006. Cost: one fit an origin. Deterministic.
/// </remarks>
public static class Backtest
{
    /// <summary>Measures a method on one series.</summary>
    /// <param name="method">The method; refitted at each origin.</param>
    /// <param name="series">Oldest first, finite; any length.</param>
    /// <param name="options">Origins and horizon.</param>
    public static BacktestResult Run(IForecaster method, ReadOnlySpan<double> series, BacktestOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Horizon, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Season, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Origins, 1, nameof(options));

        var (first, last) = Origins(series.Length, options);
        var errors = new List<double[]>();
        var (absolute, squared, actual, signed) = (0.0, 0.0, 0.0, 0.0);
        for (var origin = first; origin <= last && origin >= 1; origin++)
        {
            var row = method.Forecast(series[..origin], options.Horizon);
            for (var step = 0; step < row.Length; step++)
            {
                var value = series[origin + step];
                row[step] = value - row[step];
                absolute += Math.Abs(row[step]);
                squared += row[step] * row[step];
                actual += value;
                signed -= row[step];
            }

            errors.Add(row);
        }

        var count = errors.Count * options.Horizon;
        var (scale, squaredScale) = Scale(series[..Math.Max(0, last)], options.Season);
        var rows = errors.ToArray();
        var (within80, within95) = Coverage(rows, series);
        return new BacktestResult
        {
            Method = method.Name,
            Errors = rows,
            Rmse = count > 0 ? Math.Sqrt(squared / count) : null,
            Mase = count > 0 && scale > 0 ? absolute / count / scale : null,
            Rmsse = count > 0 && squaredScale > 0 ? Math.Sqrt(squared / count / squaredScale) : null,
            Wape = actual > 0 ? absolute / actual : null,
            Bias = actual > 0 ? signed / actual : null,
            Coverage80 = within80,
            Coverage95 = within95,
        };
    }

    // The newest origins with a full horizon after them and enough history before; the last one is always included.
    private static (int First, int Last) Origins(int length, BacktestOptions options)
    {
        var last = length - options.Horizon;
        var first = Math.Max(last - options.Origins + 1, options.MinimumHistory ?? (2 * options.Season));
        return (Math.Min(first, last), last);
    }

    // Mean absolute and squared error of repeating the season; of repeating the last value when it is too short.
    private static (double Absolute, double Squared) Scale(ReadOnlySpan<double> series, int season)
    {
        var lag = season < series.Length ? season : 1;
        var count = Math.Max(1, series.Length - lag);
        var (absolute, squared) = (0.0, 0.0);
        for (var t = lag; t < series.Length; t++)
        {
            var difference = series[t] - series[t - lag];
            absolute += Math.Abs(difference) / count;
            squared += difference * difference / count;
        }

        return (absolute, squared);
    }

    // Older origins set the interval width for newer ones and vice versa, because adjacent origins overlap too much.
    private static (double? Inner, double? Outer) Coverage(double[][] errors, ReadOnlySpan<double> series)
    {
        if (errors.Length < 2)
        {
            return (null, null);
        }

        var (older, newer) = (errors[..(errors.Length / 2)], errors[(errors.Length / 2)..]);
        var before = PredictionIntervals.Margins(older, series[..^newer.Length]);
        var after = PredictionIntervals.Margins(newer, series);
        var all = (double)errors.Length * errors[0].Length;
        return (
            (CountWithin(newer, before.Inner) + CountWithin(older, after.Inner)) / all,
            (CountWithin(newer, before.Outer) + CountWithin(older, after.Outer)) / all);
    }

    private static int CountWithin(double[][] errors, double[] margins)
    {
        var count = 0;
        foreach (var row in errors)
        {
            for (var step = 0; step < row.Length; step++)
            {
                count += Math.Abs(row[step]) <= margins[step] + 1e-12 ? 1 : 0;
            }
        }

        return count;
    }
}

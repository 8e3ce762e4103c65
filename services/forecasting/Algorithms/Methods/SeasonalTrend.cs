namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A decomposition of a series into seasonal components, trend and noise.</summary>
/// <remarks>
/// Sources: Cleveland, Cleveland, McRae and Terpenning, "STL: a seasonal-trend decomposition procedure based on loess",
/// J. of Official Statistics 1990; for several seasons Bandara, Hyndman and Bergmeir, "MSTL: a seasonal-trend
/// decomposition algorithm for time series with multiple seasonal patterns", 2021. O(length · season).
/// </remarks>
/// <param name="Seasons">
/// The components, shortest first. Seasons that the series does not cover more than twice are omitted.
/// </param>
/// <param name="Trend">
/// The smooth trend. Together with the seasonal components and noise, it sums to the series.
/// </param>
internal sealed record SeasonalTrend(IReadOnlyList<SeasonalPart> Seasons, double[] Trend)
{
    private const int Rounds = 2;

    /// <summary>Decomposes a series.</summary>
    /// <param name="series">Finite, at least one value.</param>
    /// <param name="seasons">Periods of each season, in any order; 1 is none.</param>
    public static SeasonalTrend Decompose(ReadOnlySpan<double> series, params ReadOnlySpan<int> seasons)
    {
        var parts = new List<SeasonalPart>();
        foreach (var season in seasons)
        {
            if (season > 1 && 2 * season < series.Length)
            {
                parts.Add(new SeasonalPart(season, new double[series.Length]));
            }
        }

        parts.Sort((one, other) => one.Season.CompareTo(other.Season));
        double[] rest = [.. series];
        var trend = parts.Count == 0 ? Loess.Smooth(series, Odd(series.Length / 2), 1) : new double[series.Length];
        for (var round = 0; round < (parts.Count > 1 ? Rounds : 1); round++)
        {
            foreach (var (at, part) in parts.Index())
            {
                // Each season is fitted to the residual of the others. Longer seasons change less between cycles.
                Add(rest, part.Values, 1);
                Split(rest, part, 11 + (4 * at), trend);
                Add(rest, part.Values, -1);
            }
        }

        return new SeasonalTrend(parts, trend);
    }

    private static void Split(double[] series, SeasonalPart part, int window, double[] trend)
    {
        var (season, length) = (part.Season, series.Length);
        var trendWindow = Odd((int)Math.Ceiling(1.5 * season / (1 - (1.5 / window))));
        Array.Clear(trend);
        for (var round = 0; round < Rounds; round++)
        {
            // Smooth each cycle-subseries, extended by one season at both ends.
            var cycle = new double[length + (2 * season)];
            for (var phase = 0; phase < season; phase++)
            {
                var own = new double[(length - phase + season - 1) / season];
                for (var at = 0; at < own.Length; at++)
                {
                    own[at] = series[phase + (at * season)] - trend[phase + (at * season)];
                }

                for (var at = -1; at <= own.Length; at++)
                {
                    cycle[phase + ((at + 1) * season)] = Loess.At(own, at, window, 0);
                }
            }

            // The low-pass filter extracts the trend that remains in the cycles.
            var low = Loess.Smooth(
                MovingAverage(MovingAverage(MovingAverage(cycle, season), season), 3), Odd(season), 1);
            for (var t = 0; t < length; t++)
            {
                part.Values[t] = cycle[t + season] - low[t];
                trend[t] = series[t] - part.Values[t];
            }

            Loess.Smooth(trend, trendWindow, 1).CopyTo(trend, 0);
        }
    }

    private static double[] MovingAverage(double[] values, int count)
    {
        var means = new double[values.Length - count + 1];
        var sum = 0.0;
        for (var at = 0; at < values.Length; at++)
        {
            sum += values[at] - (at >= count ? values[at - count] : 0);
            if (at >= count - 1)
            {
                means[at - count + 1] = sum / count;
            }
        }

        return means;
    }

    private static void Add(double[] values, double[] others, int sign)
    {
        for (var t = 0; t < values.Length; t++)
        {
            values[t] += sign * others[t];
        }
    }

    private static int Odd(int count) => count | 1;
}

/// <summary>One additive seasonal component of a series.</summary>
/// <param name="Season">The season length.</param>
/// <param name="Values">One value per period of the series.</param>
internal sealed record SeasonalPart(int Season, double[] Values)
{
    /// <summary>Extrapolates by repeating the last season.</summary>
    /// <param name="step">Periods after the first one that follows the series.</param>
    public double Ahead(int step) => Values[Values.Length - Season + (step % Season)];
}

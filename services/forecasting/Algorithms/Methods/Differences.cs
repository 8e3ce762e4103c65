namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Differences a series to remove trend and seasonality, and reverses that for forecasts.</summary>
/// <remarks>
/// Takes a seasonal difference if the season explains most of the detrended variance (Wang, Smith and Hyndman,
/// "Characteristic-based clustering for time series data", 2006). Then takes up to two first differences until the
/// series passes the test of Kwiatkowski, Phillips, Schmidt and Shin, "Testing the null hypothesis of stationarity
/// against the alternative of a unit root", J. of Econometrics 1992.
/// </remarks>
internal sealed class Differences
{
    private const int MinSeriesLength = 8;
    private const int MaxFirstDifferences = 2;
    private const double StrongSeason = 0.64;

    // The KPSS critical value at the 5% level.
    private const double UnitRoot = 0.463;

    private readonly List<(double[] Before, int Lag)> _steps = [];

    /// <summary>Finds and applies the differences that a series needs.</summary>
    /// <param name="series">At least one value.</param>
    /// <param name="season">The season length, or 1 for none. The series must cover more than two seasons.</param>
    public Differences(double[] series, int season)
    {
        Series = series;
        if (season > 1 && SeasonStrength(series, season) > StrongSeason)
        {
            Apply(season);
        }

        for (var single = 0;
            single < MaxFirstDifferences && Series.Length > MinSeriesLength && HasUnitRoot(Series);
            single++)
        {
            Apply(1);
        }
    }

    /// <summary>The differenced series.</summary>
    public double[] Series { get; private set; }

    /// <summary>The number of differences taken.</summary>
    public int Count => _steps.Count;

    /// <summary>Returns the differences at a lag.</summary>
    public static double[] Compute(double[] series, int lag) =>
        [.. series.Skip(lag).Zip(series, (value, before) => value - before)];

    /// <summary>Returns the population variance.</summary>
    public static double Variance(double[] values)
    {
        var mean = values.Average();
        return values.Average(value => (value - mean) * (value - mean));
    }

    /// <summary>Converts a forecast of the differenced series to the original scale, in place.</summary>
    public void Restore(double[] forecast)
    {
        foreach (var (before, lag) in Enumerable.Reverse(_steps))
        {
            for (var step = 0; step < forecast.Length; step++)
            {
                forecast[step] += step < lag ? before[before.Length - lag + step] : forecast[step - lag];
            }
        }
    }

    private void Apply(int lag)
    {
        _steps.Add((Series, lag));
        Series = Compute(Series, lag);
    }

    // The share of the detrended variance that the season explains.
    private static double SeasonStrength(double[] series, int season)
    {
        var parts = SeasonalTrend.Decompose(series, season);
        double[] seasonal = [.. series.Zip(parts.Trend, (value, trend) => value - trend)];
        double[] rest = [.. seasonal.Zip(parts.Seasons[0].Values, (value, part) => value - part)];
        return Variance(seasonal) is > 0 and var detrendedVariance ? 1 - (Variance(rest) / detrendedVariance) : 0;
    }

    private static bool HasUnitRoot(double[] series)
    {
        var mean = series.Average();
        var lags = (int)(3 * Math.Sqrt(series.Length) / 13);
        var (sum, sums, variance) = (0.0, 0.0, 0.0);
        foreach (var value in series)
        {
            sum += value - mean;
            sums += sum * sum;
        }

        for (var lag = 0; lag <= lags; lag++)
        {
            var covariance = 0.0;
            for (var t = lag; t < series.Length; t++)
            {
                covariance += (series[t] - mean) * (series[t - lag] - mean);
            }

            variance += (lag == 0 ? 1 : 2 * (1 - (lag / (lags + 1.0)))) * covariance;
        }

        return variance > 0 && sums / series.Length > UnitRoot * variance;
    }
}

using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A repeating pattern that is taken out of a series before, and put back after, extrapolation.</summary>
/// <param name="Indexes">Factor or addend of each position of the season; the first belongs to the first value.</param>
/// <param name="Multiplicative">Whether the indexes are factors (mean 1) or addends (mean 0).</param>
internal sealed record SeasonalPattern(double[] Indexes, bool Multiplicative)
{
    // Dividing by less would blow up noise.
    private const double MinFactor = 0.05;

    /// <summary>The pattern of a series, or null when it has none that is significant.</summary>
    /// <remarks>
    /// Test and decomposition as in Assimakopoulos and Nikolopoulos' Theta method: autocorrelation at the seasonal lag
    /// beyond its 90 % limits, then ratios (or differences) to a centred moving average. Factors when all values are
    /// positive, else addends.
    /// </remarks>
    public static SeasonalPattern? Find(ReadOnlySpan<double> series, int season)
    {
        if (season < 2 || series.Length <= 2 * season || !IsSignificant(series, season))
        {
            return null;
        }

        var positive = true;
        foreach (var value in series)
        {
            positive &= value > 0;
        }

        var pattern = Estimate(series, season, positive);
        return positive && pattern.Indexes.Min() < MinFactor
            ? Estimate(series, season, multiplicative: false)
            : pattern;
    }

    /// <summary>The pattern of a series of more than two seasons, significant or not.</summary>
    /// <param name="series">All greater than 0 for factors.</param>
    /// <param name="season">Periods of a season.</param>
    /// <param name="multiplicative">Whether the indexes are factors.</param>
    public static SeasonalPattern Estimate(ReadOnlySpan<double> series, int season, bool multiplicative)
    {
        var indexes = multiplicative
            ? Average(series, season, (value, trend) => value / trend)
            : Average(series, season, (value, trend) => value - trend);
        var mean = indexes.Average();
        return new SeasonalPattern(
            Array.ConvertAll(indexes, index => multiplicative ? index / mean : index - mean), multiplicative);
    }

    /// <summary>The series without the pattern.</summary>
    public double[] Remove(ReadOnlySpan<double> series)
    {
        var rest = new double[series.Length];
        for (var t = 0; t < rest.Length; t++)
        {
            var index = Indexes[t % Indexes.Length];
            rest[t] = Multiplicative ? series[t] / index : series[t] - index;
        }

        return rest;
    }

    /// <summary>Puts the pattern on a value of period <paramref name="t"/>.</summary>
    public double Restore(double value, int t)
    {
        var index = Indexes[t % Indexes.Length];
        return Multiplicative ? value * index : value + index;
    }

    private static bool IsSignificant(ReadOnlySpan<double> series, int season)
    {
        var mean = 0.0;
        foreach (var value in series)
        {
            mean += value / series.Length;
        }

        var variance = Covariance(series, mean, 0);
        if (variance <= 1e-12 * mean * mean)
        {
            return false;
        }

        var squares = 0.0;
        for (var lag = 1; lag < season; lag++)
        {
            squares += Math.Pow(Covariance(series, mean, lag) / variance, 2);
        }

        var limit = NormalDistribution.Quantile(0.95) * Math.Sqrt((1 + (2 * squares)) / series.Length);
        return Math.Abs(Covariance(series, mean, season) / variance) > limit;
    }

    private static double Covariance(ReadOnlySpan<double> series, double mean, int lag)
    {
        var sum = 0.0;
        for (var t = lag; t < series.Length; t++)
        {
            sum += (series[t] - mean) * (series[t - lag] - mean);
        }

        return sum;
    }

    private static double[] Average(ReadOnlySpan<double> series, int season, Func<double, double, double> compare)
    {
        var (sums, counts) = (new double[season], new int[season]);
        var half = season / 2;
        for (var t = half; t < series.Length - half; t++)
        {
            // An even season needs half of each end, so that the average is centred.
            var window = series.Slice(t - half, (2 * half) + 1);
            var trend = season % 2 == 0 ? -0.5 * (window[0] + window[^1]) : 0;
            foreach (var value in window)
            {
                trend += value;
            }

            sums[t % season] += compare(series[t], trend / season);
            counts[t % season]++;
        }

        for (var position = 0; position < season; position++)
        {
            sums[position] /= counts[position];
        }

        return sums;
    }
}

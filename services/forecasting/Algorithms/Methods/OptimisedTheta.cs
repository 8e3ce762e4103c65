using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>The Theta method with a fitted trend weight and a dynamically updated trend.</summary>
/// <remarks>
/// Source: Fiorucci, Pellegrini, Louzada, Petropoulos and Koehler, "Models for optimising the theta method and their
/// relationship to state space models", Int. J. of Forecasting 2016: the dynamic optimised theta model. The season is
/// treated as by <see cref="Theta"/>.
/// </remarks>
/// <param name="season">Periods of a season, at least 1 (1: none).</param>
public sealed class OptimisedTheta(int season) : IForecaster
{
    private const int MaxEvaluations = 400;
    private const double Tolerance = 1e-6;

    /// <inheritdoc/>
    public string Name => "optimised-theta";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(season, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        if (history.Length < 4)
        {
            return new Theta(season).Forecast(history, horizon);
        }

        var pattern = SeasonalPattern.Find(history, season);
        double[] series = pattern is null ? [.. history] : pattern.Remove(history);
        var scale = series.Average(Math.Abs);
        if (scale == 0)
        {
            return new double[horizon];
        }

        // Alpha, theta and the initial level, each mapped from an unconstrained parameter.
        double[] best = [0, 0, 0];
        NelderMead.Minimise(
            at => Run(series, ToAlpha(at[0]), ToTheta(at[1]), series[0] + (at[2] * scale), []) / scale / scale,
            best,
            0.5,
            Tolerance,
            MaxEvaluations);
        var forecast = new double[horizon];
        Run(series, ToAlpha(best[0]), ToTheta(best[1]), series[0] + (best[2] * scale), forecast);
        for (var step = 0; step < horizon; step++)
        {
            forecast[step] = Math.Max(
                0, pattern?.Restore(forecast[step], history.Length + step) ?? forecast[step]);
        }

        return forecast;
    }

    private static double ToAlpha(double free) => 0.1 + (0.89 / (1 + Math.Exp(-free)));

    private static double ToTheta(double free) => 1 + Math.Exp(Math.Min(free, 20));

    // Returns the squared error over the series, and forecasts recursively beyond its end.
    private static double Run(double[] series, double alpha, double theta, double level, double[] forecast)
    {
        var (mean, intercept, slope, error, rest) = (0.0, 0.0, 0.0, 0.0, 1.0);
        for (var t = 1; t <= series.Length + forecast.Length; t++)
        {
            // Adds the part of the linear trend so far that the level does not capture.
            var next = rest * (1 - alpha);
            var expected = t == 1 ? level
                : level + ((1 - (1 / theta)) * ((rest * intercept) + ((1 - next) / alpha * slope)));
            rest = next;
            var value = expected;
            if (t <= series.Length)
            {
                value = series[t - 1];
                error += t == 1 ? 0 : (value - expected) * (value - expected);
            }
            else
            {
                forecast[t - series.Length - 1] = expected;
            }

            level = (alpha * value) + ((1 - alpha) * level);
            slope = t == 1 ? 0 : (((t - 2) * slope) + (6 * (value - mean) / t)) / (t + 1);
            mean = (((t - 1) * mean) + value) / t;
            intercept = mean - (slope * (t + 1) / 2);
        }

        return error;
    }
}

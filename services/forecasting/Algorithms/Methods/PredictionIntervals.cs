using System.Numerics.Tensors;
using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Computes distribution-free prediction intervals from a method's past errors.</summary>
/// <remarks>
/// <para>
/// Source: normalised conformal prediction (Papadopoulos, Gammerman and Vovk, 2008) on the errors of a rolling-origin
/// back-test.
/// </para>
/// <para>
/// Errors are modelled as growing with a fitted power of the horizon, then normalised and pooled across horizons.
/// Margins scale with the level, so they widen for a product that sells more than it did in the back-test.
/// </para>
/// </remarks>
public static class PredictionIntervals
{
    private const double Inner = 0.80;
    private const double Outer = 0.95;

    // A lower bound clipped at zero covers every period without demand, so the quantile is lowered as those become more
    // frequent. A short history rarely contains the largest errors, so the outer quantile is slightly higher.
    private const double InnerWithZeros = 0.77;
    private const double OuterRank = 0.96;

    // Adjacent origins overlap. With ten or fewer origins, margins are widened by these fractions; with twenty, by a
    // quarter of them.
    private const double FewOrigins = 10;
    private const double InnerWidening = 0.1;
    private const double OuterWidening = 0.35;

    // With few origins, errors are assumed to grow as in a random walk. A small power is treated as noise.
    private const double UsualPower = 0.5;
    private const double WeightOfUsualPower = 20;
    private const double MinPower = 0.15;

    private const double MaxChange = 2;
    private const double MinLevel = 0.02;

    /// <summary>Puts 80 % and 95 % intervals around a forecast.</summary>
    /// <param name="point">Expected values; as many as the back-test had periods ahead.</param>
    /// <param name="backtest">Past errors of the same method.</param>
    /// <param name="history">The series of the back-test; its spread is used if that had no origin.</param>
    public static DemandForecast Around(double[] point, BacktestResult backtest, ReadOnlySpan<double> history)
    {
        var spread = backtest.Errors.Length == 0 ? Spread(history) : 0;
        double[] Width(double level) =>
            [.. point.Select(_ => NormalDistribution.Quantile((1 + level) / 2) * spread)];

        var (inner, outer) = backtest.Errors.Length > 0
            ? Margins(backtest.Errors, history, ChangeOfLevel(point, backtest.Errors, history))
            : (Width(Inner), Width(Outer));
        return new DemandForecast
        {
            Method = backtest.Method,
            Point = point,
            Low80 = [.. point.Select((value, step) => Math.Max(0, value - inner[step]))],
            High80 = [.. point.Select((value, step) => value + inner[step])],
            Low95 = [.. point.Select((value, step) => Math.Max(0, value - outer[step]))],
            High95 = [.. point.Select((value, step) => value + outer[step])],
        };
    }

    /// <summary>Half widths of the 80 % and the 95 % intervals, never shrinking with distance.</summary>
    /// <param name="errors">One row per origin, at least one.</param>
    /// <param name="history">The series, up to the last period that the errors cover.</param>
    /// <param name="change">The ratio of the current forecast to the back-test forecasts.</param>
    internal static (double[] Inner, double[] Outer) Margins(
        double[][] errors, ReadOnlySpan<double> history, double change = 1)
    {
        var growth = FitErrorGrowth(errors);
        var pool = new double[errors.Length * growth.Length];
        foreach (var (origin, row) in errors.Index())
        {
            TensorPrimitives.Divide(row, growth, pool.AsSpan(origin * row.Length, row.Length));
        }

        TensorPrimitives.Abs(pool, pool);
        Array.Sort(pool);
        var evaluated = history[^(errors.Length + growth.Length - 1)..];
        var rank = double.Lerp(Inner, InnerWithZeros, (double)evaluated.Count(0) / evaluated.Length);
        var few = Math.Min(1, Math.Pow(FewOrigins / errors.Length, 2));
        var inner = Margin(pool, rank) * (1 + (InnerWidening * few)) * change;

        // The largest errors come from single orders, whose size follows the level less.
        var outer = Math.Max(inner, Margin(pool, OuterRank) * (1 + (OuterWidening * few)) * Math.Sqrt(change));
        return ([.. growth.Select(step => step * inner)], [.. growth.Select(step => step * outer)]);
    }

    // The typical error at each horizon relative to the first, from a log-log regression.
    private static double[] FitErrorGrowth(double[][] errors)
    {
        double[] distances = [.. errors[0].Select((_, step) => Math.Log(step + 1))];
        var (centre, weight) = (distances.Average(), WeightOfUsualPower / errors.Length);
        var (together, apart) = (weight * UsualPower, weight);
        foreach (var (step, distance) in distances.Index())
        {
            together += (distance - centre) * Math.Log(errors.Average(row => Math.Abs(row[step])) + 1e-9);
            apart += (distance - centre) * (distance - centre);
        }

        var power = together / apart < MinPower ? 0 : Math.Min(1, together / apart);
        return [.. distances.Select(distance => Math.Exp(power * distance))];
    }

    private static double ChangeOfLevel(double[] point, double[][] errors, ReadOnlySpan<double> history)
    {
        var forecast = 0.0;
        foreach (var (origin, row) in errors.Index())
        {
            var actual = history.Slice(history.Length - row.Length - (errors.Length - 1 - origin), row.Length);
            forecast += (TensorPrimitives.Sum(actual) - row.Sum()) / (errors.Length * row.Length);
        }

        return Math.Clamp(
            (point.Average() + MinLevel) / (Math.Max(0, forecast) + MinLevel), 1 / MaxChange, MaxChange);
    }

    // With too few errors for a level, the normal quantile of their size is taken if it is wider.
    private static double Margin(double[] sorted, double level) =>
        (int)Math.Ceiling((sorted.Length + 1) * level) is var rank && rank <= sorted.Length
            ? sorted[rank - 1]
            : Math.Max(sorted[^1], NormalDistribution.Quantile((1 + level) / 2) * RootMeanSquare(sorted));

    private static double RootMeanSquare(double[] values) => TensorPrimitives.Norm(values) / Math.Sqrt(values.Length);

    // Demand of a few pieces is at least as uncertain as a Poisson variable of its mean.
    private static double Spread(ReadOnlySpan<double> history)
    {
        var (mean, variance) = (0.0, 0.0);
        foreach (var value in history)
        {
            mean += value / history.Length;
        }

        foreach (var value in history)
        {
            variance += (value - mean) * (value - mean) / Math.Max(1, history.Length - 1);
        }

        return Math.Sqrt(Math.Max(variance, Math.Max(0, mean)));
    }
}

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>The median of several diverse methods, which is robust to any one of them failing.</summary>
/// <remarks>
/// <para>
/// Source: Petropoulos and Svetunkov, "A simple combination of univariate models", Int. J. of Forecasting 2020, with
/// other methods: exponential smoothing, both forms of Theta and ARIMA.
/// </para>
/// <para>
/// Seasons longer than 24 periods are too long for smoothing. They use the median of non-seasonal smoothing,
/// <see cref="SeveralSeasons"/> and ARIMA on the last six seasons. A long series without a stated season is assumed to
/// be weekly.
/// </para>
/// </remarks>
/// <param name="season">Periods of a season, at least 1 (1: none is known).</param>
public sealed class CombinedMethods(int season) : IForecaster
{
    private const int MaxSmoothedSeason = 24;
    private const int WeeksOfYear = 52;
    private const int MinYears = 3;
    private const int MaxSeasons = 6;

    /// <inheritdoc/>
    public string Name => "combined";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        var length = season == 1 && history.Length >= MinYears * WeeksOfYear ? WeeksOfYear : season;
        if (length <= MaxSmoothedSeason)
        {
            return Median(
                history,
                horizon,
                new AutomaticSmoothing(length),
                new OptimisedTheta(length),
                new Theta(length),
                new AutomaticArima(length));
        }

        return Median(
            history[Math.Max(0, history.Length - (MaxSeasons * length))..],
            horizon,
            new AutomaticSmoothing(1),
            new SeveralSeasons(length),
            new AutomaticArima(length));
    }

    private static double[] Median(ReadOnlySpan<double> history, int horizon, params ReadOnlySpan<IForecaster> methods)
    {
        var forecasts = new double[methods.Length][];
        for (var method = 0; method < forecasts.Length; method++)
        {
            forecasts[method] = methods[method].Forecast(history, horizon);
        }

        var median = new double[horizon];
        for (var step = 0; step < horizon; step++)
        {
            double[] sorted = [.. forecasts.Select(forecast => forecast[step]).Order()];
            median[step] = (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
        }

        return median;
    }
}

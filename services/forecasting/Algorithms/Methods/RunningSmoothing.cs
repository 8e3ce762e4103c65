namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>
/// Exponential smoothing that is fitted before the first back-test origin and then updated online, so one fit serves
/// all origins and the forecast.
/// </summary>
internal sealed class RunningSmoothing : IForecaster
{
    private readonly int _first;
    private readonly double[][] _forecasts;

    /// <param name="series">
    /// The series. Forecasts can be requested only for its prefixes from the first origin on.
    /// </param>
    /// <param name="first">Values before the first origin, at least <see cref="FittedSmoothing.MinSeriesLength"/>.
    /// </param>
    /// <param name="season">Periods of a season.</param>
    /// <param name="horizon">The maximum number of periods ahead.</param>
    public RunningSmoothing(double[] series, int first, int season, int horizon)
    {
        var fitted = FittedSmoothing.Fit(series.AsSpan(0, first), season);
        (_first, _forecasts) = (first, new double[series.Length - first + 1][]);
        _forecasts[0] = fitted.Forecast(horizon);
        for (var sent = 1; sent < _forecasts.Length; sent++)
        {
            fitted.Observe(series[first + sent - 1]);
            _forecasts[sent] = fitted.Forecast(horizon);
        }
    }

    public string Name => "ets";

    public double[] Forecast(ReadOnlySpan<double> history, int horizon) =>
        _forecasts[history.Length - _first][..horizon];
}

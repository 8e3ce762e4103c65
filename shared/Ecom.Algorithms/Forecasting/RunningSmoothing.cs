namespace Ecom.Algorithms.Forecasting;

/// <summary>
/// Exponential smoothing on one series, fitted before the first origin of its back-test and then given each further
/// value: one fit serves all origins and the forecast.
/// </summary>
internal sealed class RunningSmoothing : IForecaster
{
    private readonly int _first;
    private readonly double[][] _forecasts;

    /// <param name="series">The series; only its beginnings from the first origin on may be asked for.</param>
    /// <param name="first">Values before the first origin, at least <see cref="FittedSmoothing.ShortestSeries"/>.
    /// </param>
    /// <param name="season">Periods of a season.</param>
    /// <param name="horizon">Most periods ahead.</param>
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

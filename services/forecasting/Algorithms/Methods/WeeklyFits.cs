using System.Collections.Concurrent;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Wraps a slow method so that its back-test refits once a week instead of at each origin.</summary>
/// <remarks>
/// Origins in between reuse the last fit, so the back-test is slightly pessimistic. The final forecast uses a fresh
/// fit.
/// </remarks>
/// <param name="method">The method.</param>
/// <param name="series">The series. Forecasts can be requested only for its prefixes.</param>
internal sealed class WeeklyFits(IForecaster method, double[] series) : IForecaster
{
    private const int Week = 7;

    private readonly ConcurrentDictionary<(int Days, int Horizon), double[]> _fitted = new();

    public string Name => method.Name;

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        if (history.Length == series.Length || history.Length < Week)
        {
            return method.Forecast(history, horizon);
        }

        var since = history.Length % Week;
        return _fitted.GetOrAdd(
            (history.Length - since, horizon + Week),
            fit => method.Forecast(series.AsSpan(0, fit.Days), fit.Horizon))[since..(since + horizon)];
    }
}

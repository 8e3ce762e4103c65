using System.Collections.Concurrent;

namespace Ecom.Algorithms.Forecasting;

/// <summary>A slow method on one daily series, whose back-test fits it once a week instead of at each origin.</summary>
/// <remarks>
/// The origins between get what the last fit said of their days, so the back-test is a little too harsh. The forecast
/// after the whole series is the method's own.
/// </remarks>
/// <param name="method">The method.</param>
/// <param name="series">The series; only its beginnings may be asked for.</param>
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

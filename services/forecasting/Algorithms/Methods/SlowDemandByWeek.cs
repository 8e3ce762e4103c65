namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>
/// Applies <see cref="SlowDemand"/> to a daily series aggregated by week, because 24 days are too few for a slow
/// seller.
/// </summary>
internal sealed class SlowDemandByWeek : IForecaster
{
    private const int Week = 7;

    private static readonly SlowDemand _withoutGrowth = SlowDemand.Learn([], 1);

    public string Name => "slow-demand";

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        // Weeks are aligned to the end of the series; the remainder at the start is dropped.
        var weeks = new double[history.Length / Week];
        var aligned = history[(history.Length % Week)..];
        for (var day = 0; day < aligned.Length; day++)
        {
            weeks[day / Week] += aligned[day] / Week;
        }

        var forecast = new double[horizon];
        Array.Fill(forecast, _withoutGrowth.Expected(weeks.Length > 0 ? weeks : history));
        return forecast;
    }
}

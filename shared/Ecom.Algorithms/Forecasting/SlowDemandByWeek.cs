namespace Ecom.Algorithms.Forecasting;

/// <summary>
/// What <see cref="SlowDemand"/> expects of a daily series. Its periods are weeks: two dozen days tell too little of a
/// product that sells seldom.
/// </summary>
internal sealed class SlowDemandByWeek : IForecaster
{
    private const int Week = 7;

    private static readonly SlowDemand _withoutGrowth = SlowDemand.Learn([], 1);

    public string Name => "slow-demand";

    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        // The newest week is whole; what is left over at the start does not count.
        var weeks = new double[history.Length / Week];
        var whole = history[(history.Length % Week)..];
        for (var day = 0; day < whole.Length; day++)
        {
            weeks[day / Week] += whole[day] / Week;
        }

        var forecast = new double[horizon];
        Array.Fill(forecast, _withoutGrowth.Expected(weeks.Length > 0 ? weeks : history));
        return forecast;
    }
}

using Ecom.Forecasting.Forecasts;

namespace Ecom.Forecasting.Evaluation;

/// <summary>What a forecast expected of consecutive periods of equal length.</summary>
internal sealed record AccuracyRecord(string ProductId, string Method, int Days, double[] Expected, double[][]? Bounds)
{
    public const int Week = 7;
    public const int FourWeeks = 28;
    public const int Month = 30;

    /// <summary>Returns the periods within a served forecast's horizon. Weeks omit intervals to save space.</summary>
    public static AccuracyRecord[] FromServed(ProductForecast forecast) =>
    [
        From(forecast, Week, forecast.Point.Length) with { Bounds = null },
        From(forecast, FourWeeks, Math.Min(FourWeeks, forecast.Point.Length)),
    ];

    /// <summary>Returns the periods of a backtest that end within a number of days, at least four weeks.</summary>
    public static AccuracyRecord[] FromBacktest(ProductForecast forecast, int knownDays) =>
        [From(forecast, Week, FourWeeks), From(forecast, FourWeeks, FourWeeks), From(forecast, Month, knownDays)];

    private static AccuracyRecord From(ProductForecast forecast, int days, int horizon)
    {
        var periods = Enumerable.Range(0, horizon / days)
            .Select(at => forecast.Outlook!.GetTotal(at * days, days)).ToArray();
        return new AccuracyRecord(
            forecast.ProductId,
            forecast.Method,
            days,
            Array.ConvertAll(periods, total => Math.Round(total.Expected, 4)),
            Array.ConvertAll(periods, total => new[] { total.Low80, total.High80, total.Low95, total.High95 }));
    }
}

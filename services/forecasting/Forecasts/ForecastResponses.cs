using System.Text.Json;
using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Creates the API records of a forecast.</summary>
internal static class ForecastResponses
{
    private const double DormantIndex = 0.2;

    // A season whose months are nearer to their mean is not worth showing.
    private const double MinSwing = 0.03;

    /// <summary>Returns the part of the season that is trusted, or null if there is none.</summary>
    /// <param name="estimate">The estimate.</param>
    /// <param name="trust">How far each cause counts.</param>
    /// <param name="id">The product or group that the season was estimated for.</param>
    /// <param name="isGroup">Whether that is a group.</param>
    /// <param name="origin">The last complete day.</param>
    public static ForecastSeason? ToSeason(
        DemandEstimate estimate, Trust trust, string id, bool isGroup, DateOnly origin)
    {
        DateOnly[] year = [.. Enumerable.Range(1, 365).Select(origin.AddDays)];
        double[] GetMonths() =>
        [
            .. year.GroupBy(day => day.Month, day => estimate.GetIndex(day, trust)).OrderBy(month => month.Key)
                .Select(month => Math.Round(month.Average(), 2)),
        ];
        if ((estimate.Season.SeenOnce ?? estimate.Season.Repeated) is not { } season
            || GetMonths() is var months && months.All(month => Math.Abs(month - 1) < MinSwing))
        {
            return null;
        }

        var (source, sourceId) = season.Pool switch
        {
            null => (isGroup ? "group" : "product", id),
            "" => ("shop", (string?)null),
            var category => ("category", category),
        };
        var isDormant = year.Take(7).Average(season.On) < DormantIndex;
        return new(source, sourceId, season.HistoryDays, months, [.. season.MovingDates], isDormant, season.IsAssumed);
    }

    public static MethodBacktest Untested(string method) => new()
    {
        Method = method,
        Origins = 0,
        Rmse = null,
        Mase = null,
        Rmsse = null,
        Wape = null,
        Bias = null,
        Coverage80 = null,
        Coverage95 = null,
    };

    public static MethodBacktest ToBacktest(BacktestResult result) => new()
    {
        Method = result.Method,
        Origins = result.Errors.Length,
        Rmse = result.Rmse,
        Mase = result.Mase,
        Rmsse = result.Rmsse,
        Wape = result.Wape,
        Bias = result.Bias,
        Coverage80 = result.Coverage80,
        Coverage95 = result.Coverage95,
    };

    public static ForecastResponse From(ProductForecast forecast)
    {
        var daysOfUnknownEffect = forecast.Elasticity is null
            ? forecast.PriceRatios?.Take(forecast.Point.Length).Count(ratio => ratio != 1) ?? 0
            : 0;
        return new ForecastResponse
        {
            ProductId = forecast.ProductId,
            Name = forecast.Name,
            Category = forecast.Category,
            Method = forecast.Method,
            FixedMethod = forecast.FixedMethod,
            Origin = forecast.Origin,
            UnitsToday = forecast.UnitsToday,
            GroupShare = forecast.GroupShare,
            LaunchWeight = forecast.LaunchWeight,
            ForecastedAt = forecast.ForecastedAt,
            Warning = GetWarning(forecast, daysOfUnknownEffect),
            HistoryDays = forecast.HistoryDays,
            Season = forecast.Season,
            Explanation = forecast.Explanation,
            Next28Days = forecast.Next28Days,
            Next28DaysIntervals = forecast is
            {
                TotalLow80: { } low80, TotalHigh80: { } high80, TotalLow95: { } low95, TotalHigh95: { } high95,
            }
                ? new TotalIntervals(low80, high80, low95, high95) : null,
            PromotedDays = forecast.Discounts.Count(off => off > 0),
            DaysOfUnknownEffect = daysOfUnknownEffect,
            UnitsSetAside = forecast.UnitsSetAside == 0 ? null : forecast.UnitsSetAside,
            OrdersSetAside = JsonSerializer.Deserialize<List<ExcludedOrder>>(
                forecast.OrdersSetAside ?? "null", JsonSerializerOptions.Web),
            Days = [.. forecast.Point.Select((point, index) => new ForecastDay(
                forecast.Origin.AddDays(index + 1),
                point,
                forecast.Low80[index],
                forecast.High80[index],
                forecast.Low95[index],
                forecast.High95[index]))],
            Backtest = forecast.Backtests.Single(test => test.Method == forecast.Method),
            OtherBacktests = [.. forecast.Backtests.Where(test => test.Method != forecast.Method)],
            SafetyStock = forecast.SafetyStock,
            ReorderPoint = forecast.ReorderPoint,
            OrderUpTo = forecast.OrderUpTo,
        };
    }

    private static string? GetWarning(ProductForecast forecast, int daysOfUnknownEffect)
    {
        var unknownEffect = daysOfUnknownEffect == 0 ? null
            : "The effect of the planned promotion or price is unknown: prices changed too rarely to tell. Units are "
                + "forecast as at today's list price. Send past promotions, or correct these days by hand.";
        var otherMethod = forecast.FixedMethod is null || forecast.FixedMethod == forecast.Method ? null
            : $"The fixed method {forecast.FixedMethod} is not learnt for this product at present, so the forecast "
                + "uses the default.";
        var assumedSeason = forecast.Season is not { IsAssumed: true } ? null
            : "The product has sold in one period only, so only a part of that is expected again a year later. "
                + "If you will sell it again, plan its launch. If not, deactivate it in the catalogue.";
        string?[] warnings = [forecast.ChangeWarning, unknownEffect, otherMethod, assumedSeason];
        return string.Join(' ', warnings.OfType<string>()) is { Length: > 0 } text ? text : null;
    }
}

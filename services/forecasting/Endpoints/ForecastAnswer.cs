using System.Text.Json;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Endpoints;

/// <summary>A forecast as planners read it.</summary>
internal sealed record ForecastAnswer
{
    public required string ProductId { get; init; }

    /// <summary>Null if the catalogue does not know the product.</summary>
    public string? Name { get; init; }

    public string? Category { get; init; }

    /// <summary>The method that was fixed, or else won the back-test.</summary>
    public required string Method { get; init; }

    /// <summary>The method that a planner has fixed; null if back-tests choose.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>Last whole day of sales that it knows.</summary>
    public required DateOnly Origin { get; init; }

    /// <summary>Units sold so far on the day after it; null unless they raised it or are its first.</summary>
    public int? UnitsToday { get; init; }

    public required DateTimeOffset ForecastedAt { get; init; }

    /// <summary>Days of sales that it rests on.</summary>
    public required int HistoryDays { get; init; }

    /// <summary>Expected units of the next 28 days.</summary>
    public required double Next28Days { get; init; }

    /// <summary>Intervals of these 28 days together; null in a forecast from before they were kept.</summary>
    public TotalIntervals? Next28DaysIntervals { get; init; }

    /// <summary>Coming days on which a promotion is planned.</summary>
    public required int PromotedDays { get; init; }

    /// <summary>Coming days with a promotion or a planned price that the forecast cannot count with.</summary>
    public required int DaysOfUnknownEffect { get; init; }

    /// <summary>Says so in words, and if the fixed method could not be used; null if neither holds.</summary>
    public string? Warning => $"{OfUnknownEffect} {OfFixedMethod}".Trim() is { Length: > 0 } words ? words : null;

    /// <summary>Units of unusually large orders that the forecast leaves out; null without any.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>The ten largest of these orders, the largest first; null without any.</summary>
    public IReadOnlyList<OrderSetAside>? OrdersSetAside { get; init; }

    public required IReadOnlyList<ForecastDay> Days { get; init; }

    /// <summary>Back-test of the method that won.</summary>
    public required MethodBacktest Backtest { get; init; }

    /// <summary>Back-tests of the methods that lost.</summary>
    public required IReadOnlyList<MethodBacktest> OtherBacktests { get; init; }

    /// <summary>The units kept in reserve against uncertain demand and late deliveries.</summary>
    public required double SafetyStock { get; init; }

    /// <summary>The stock level, in units, at which an order is due.</summary>
    public required double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that an order restores.</summary>
    public required double OrderUpTo { get; init; }

    private string? OfUnknownEffect => DaysOfUnknownEffect == 0 ? null
        : "The effect of the planned promotion or price is unknown: prices changed too rarely to tell. Units are "
            + "forecast as at today's list price. Send past promotions, or correct these days by hand.";

    private string? OfFixedMethod => FixedMethod is null || FixedMethod == Method ? null
        : $"The fixed method {FixedMethod} is not learnt for this product at present, so back-tests chose {Method}.";

    public static ForecastAnswer From(ProductForecast forecast)
    {
        return new ForecastAnswer
        {
            ProductId = forecast.ProductId,
            Name = forecast.Name,
            Category = forecast.Category,
            Method = forecast.Method,
            FixedMethod = forecast.FixedMethod,
            Origin = forecast.Origin,
            UnitsToday = forecast.UnitsToday,
            ForecastedAt = forecast.ForecastedAt,
            HistoryDays = forecast.HistoryDays,
            Next28Days = forecast.Next28Days,
            Next28DaysIntervals = forecast is
            {
                TotalLow80: { } low80, TotalHigh80: { } high80, TotalLow95: { } low95, TotalHigh95: { } high95,
            }
                ? new TotalIntervals(low80, high80, low95, high95) : null,
            PromotedDays = forecast.Discounts.Count(off => off > 0),
            DaysOfUnknownEffect =
                forecast.Elasticity is null ? forecast.PriceRatios?.Count(ratio => ratio != 1) ?? 0 : 0,
            UnitsSetAside = forecast.UnitsSetAside == 0 ? null : forecast.UnitsSetAside,
            OrdersSetAside = JsonSerializer.Deserialize<List<OrderSetAside>>(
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
}

/// <summary>An unusually large order, with its units of the product.</summary>
/// <param name="OrderId">The order's id.</param>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Units">The number of units ordered.</param>
internal sealed record OrderSetAside(string OrderId, DateOnly Day, int Units);

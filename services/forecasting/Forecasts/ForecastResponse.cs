using System.Text.Json;

namespace Ecom.Forecasting.Forecasts;

/// <summary>A product's demand forecast.</summary>
internal sealed record ForecastResponse
{
    public required string ProductId { get; init; }

    /// <summary>The product name, or null if the product is not in the catalogue.</summary>
    public string? Name { get; init; }

    public string? Category { get; init; }

    /// <summary>The method used: the fixed one, or else the winner of the back-test.</summary>
    public required string Method { get; init; }

    /// <summary>The method that a planner has fixed, or null if back-tests choose it.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>The last complete day of sales that the forecast uses.</summary>
    public required DateOnly Origin { get; init; }

    /// <summary>
    /// The units sold so far on the day after the origin. It is null unless they raised the forecast or are the
    /// product's first sales.
    /// </summary>
    public int? UnitsToday { get; init; }

    /// <summary>A variant's share of its group's demand, from 0 to 1, or null if it is forecast alone.</summary>
    public double? GroupShare { get; init; }

    /// <summary>The part of the forecast, from 0 to 1, that comes from the plan of a launch, or null.</summary>
    public double? LaunchWeight { get; init; }

    public required DateTimeOffset ForecastedAt { get; init; }

    /// <summary>The number of days of sales that the forecast is based on.</summary>
    public required int HistoryDays { get; init; }

    /// <summary>The yearly season that the forecast follows, or null if none was found.</summary>
    public ForecastSeason? Season { get; init; }

    /// <summary>The expected units over the next 28 days.</summary>
    public required double Next28Days { get; init; }

    /// <summary>The intervals of the 28-day total, or null for a forecast stored by a version without them.</summary>
    public TotalIntervals? Next28DaysIntervals { get; init; }

    /// <summary>The number of coming days with a planned promotion.</summary>
    public required int PromotedDays { get; init; }

    /// <summary>The number of coming days with a promotion or planned price whose effect is unknown.</summary>
    public required int DaysOfUnknownEffect { get; init; }

    /// <summary>
    /// A warning if demand has shifted, days without sales were left out, the effect of a price is unknown or the
    /// fixed method could not be used. Otherwise, it is null.
    /// </summary>
    public string? Warning =>
        string.Join(' ', Warnings.OfType<string>()) is { Length: > 0 } text ? text : null;

    /// <summary>The units in unusually large orders that the forecast excludes, or null if there are none.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>The ten largest excluded orders, largest first, or null if there are none.</summary>
    public IReadOnlyList<ExcludedOrder>? OrdersSetAside { get; init; }

    public required IReadOnlyList<ForecastDay> Days { get; init; }

    /// <summary>The back-test of the method used.</summary>
    public required MethodBacktest Backtest { get; init; }

    /// <summary>The back-tests of the other methods.</summary>
    public required IReadOnlyList<MethodBacktest> OtherBacktests { get; init; }

    /// <summary>The units kept in reserve against uncertain demand and late deliveries.</summary>
    public required double SafetyStock { get; init; }

    /// <summary>The stock level, in units, at which an order is due.</summary>
    public required double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that an order restores.</summary>
    public required double OrderUpTo { get; init; }

    private string?[] Warnings => [ChangeWarning, UnknownEffectWarning, FixedMethodWarning, SeasonWarning];

    private string? ChangeWarning { get; init; }

    private string? UnknownEffectWarning => DaysOfUnknownEffect == 0 ? null
        : "The effect of the planned promotion or price is unknown: prices changed too rarely to tell. Units are "
            + "forecast as at today's list price. Send past promotions, or correct these days by hand.";

    private string? SeasonWarning => Season is not { IsAssumed: true } ? null
        : "The product has sold in one period only, and is expected to sell again a year later. If it is "
            + "discontinued, deactivate it in the catalogue.";

    private string? FixedMethodWarning => FixedMethod is null || FixedMethod == Method ? null
        : $"The fixed method {FixedMethod} is not learnt for this product at present, so back-tests chose {Method}.";

    public static ForecastResponse From(ProductForecast forecast)
    {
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
            ChangeWarning = forecast.ChangeWarning,
            HistoryDays = forecast.HistoryDays,
            Season = forecast.Season,
            Next28Days = forecast.Next28Days,
            Next28DaysIntervals = forecast is
            {
                TotalLow80: { } low80, TotalHigh80: { } high80, TotalLow95: { } low95, TotalHigh95: { } high95,
            }
                ? new TotalIntervals(low80, high80, low95, high95) : null,
            PromotedDays = forecast.Discounts.Count(off => off > 0),
            DaysOfUnknownEffect = forecast.Elasticity is null
                ? forecast.PriceRatios?.Take(forecast.Point.Length).Count(ratio => ratio != 1) ?? 0
                : 0,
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
}

/// <summary>An unusually large order, with its units of the product.</summary>
/// <param name="OrderId">The order's id.</param>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Units">The number of units ordered.</param>
internal sealed record ExcludedOrder(string OrderId, DateOnly Day, int Units);

namespace Ecom.Api.Forecasting;

/// <summary>
/// Forecasts compared with actual sales. The forecasts of a period with a stock-out count in proportion to its days in
/// stock. Shares are fractions, not percentages.
/// </summary>
public sealed record Accuracy
{
    public const string Live = "live";
    public const string Backtest = "backtest";
    public const string ByWeek = "horizon";
    public const string ByMonth = "month";
    public const string NoMethod = "none";

    /// <summary>"live" for forecasts that were served, or "backtest" for those made later from older sales.</summary>
    public string Source { get; init; } = Live;

    /// <summary>The product, category, method, forecast day, week or month ahead, or "shop" for the total.</summary>
    public required string Group { get; init; }

    /// <summary>The number of forecasts whose period has ended.</summary>
    public required int Forecasts { get; init; }

    /// <summary>The number of units sold.</summary>
    public required long Sold { get; init; }

    /// <summary>The number of units forecast.</summary>
    public required double Expected { get; init; }

    /// <summary>The number of units that the mean of the previous eight weeks expected.</summary>
    public double PlainMeanExpected { get; init; }

    /// <summary>The units forecast for days without stock. No other field includes them.</summary>
    public double ExpectedWhileSoldOut { get; init; }

    /// <summary>The part of the units sold that belongs to products without a forecast, such as new ones.</summary>
    public long SoldWithoutForecast { get; init; }

    /// <summary>The share of the products that were tested. It is below 1 in the backtest of a large shop.</summary>
    public double? SampleShare { get; init; }

    /// <summary>The sum of absolute errors divided by the units sold, or null if nothing was sold.</summary>
    public double? Wape { get; init; }

    /// <summary>The WAPE of the mean of the previous eight weeks, or of all days of a younger shop.</summary>
    public double? PlainMeanWape { get; init; }

    /// <summary>The relative bias. A value above 0 means that the forecasts were too high.</summary>
    public double? Bias { get; init; }

    /// <summary>
    /// The share of actual sales totals within the 80 % interval, among forecasts without a stock-out. It is null for
    /// single weeks of live forecasts.
    /// </summary>
    public double? Within80 { get; init; }

    /// <summary>The share of actual sales totals within the 95 % interval.</summary>
    public double? Within95 { get; init; }
}

/// <summary>A comparison of all forecasting methods on one product.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Origin">The last complete day of sales that the forecasts use.</param>
/// <param name="Automatic">The method that is used unless one is pinned.</param>
/// <param name="Fixed">The method that a planner has fixed, or null if there is none.</param>
/// <param name="Methods">The forecast of each method, lowest error first.</param>
public sealed record MethodsResponse(
    string ProductId, DateOnly Origin, string Automatic, FixedMethod? Fixed, IReadOnlyList<MethodForecast> Methods);

/// <summary>A product's forecast by one method.</summary>
/// <param name="Method">The name of the forecasting method.</param>
/// <param name="Backtest">The method's accuracy on past sales.</param>
/// <param name="Next28Days">The expected demand of the next 28 days, in units.</param>
/// <param name="Next28DaysIntervals">The intervals of that total.</param>
/// <param name="SafetyStock">The units kept in reserve against uncertain demand and late deliveries.</param>
/// <param name="ReorderPoint">The stock level, in units, at which an order is due.</param>
/// <param name="OrderUpTo">The stock level, in units, that an order restores.</param>
/// <param name="Days">The forecast for each day.</param>
public sealed record MethodForecast(
    string Method,
    MethodBacktest Backtest,
    double Next28Days,
    TotalIntervals? Next28DaysIntervals,
    double SafetyStock,
    double ReorderPoint,
    double OrderUpTo,
    IReadOnlyList<ForecastDay> Days);

/// <summary>The back-test results of a method on a product's history. Shares are fractions, not percentages.</summary>
public sealed record MethodBacktest
{
    public required string Method { get; init; }

    /// <summary>The number of past dates from which test forecasts were made.</summary>
    public required int Origins { get; init; }

    /// <summary>The root mean squared error, in units.</summary>
    public required double? Rmse { get; init; }

    /// <summary>The mean absolute scaled error. Lower is better.</summary>
    public required double? Mase { get; init; }

    /// <summary>The root mean squared scaled error. Lower is better.</summary>
    public required double? Rmsse { get; init; }

    /// <summary>The sum of absolute errors as a fraction of the units sold.</summary>
    public required double? Wape { get; init; }

    /// <summary>The sum of errors as a fraction of the units sold. Above 0, forecasts were too high.</summary>
    public required double? Bias { get; init; }

    /// <summary>The share of outcomes, from 0 to 1, within the 80% interval.</summary>
    public required double? Coverage80 { get; init; }

    /// <summary>The share of outcomes, from 0 to 1, within the 95% interval.</summary>
    public required double? Coverage95 { get; init; }
}

/// <summary>The forecasting method that a planner has fixed for a product.</summary>
public sealed record FixedMethod
{
    public required string ProductId { get; init; }

    public required string Method { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that fixed the method.</summary>
    public required string UpdatedBy { get; init; }
}

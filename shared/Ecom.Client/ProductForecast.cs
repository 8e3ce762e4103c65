namespace Ecom.Client;

/// <summary>A product's sales forecast.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Method">The forecasting method.</param>
/// <param name="Origin">The last day of sales that the forecast is based on.</param>
/// <param name="Next28Days">Expected units of the next 28 days.</param>
/// <param name="ReorderPoint">The stock level at which an order is due.</param>
/// <param name="OrderUpTo">The target stock level after an order.</param>
/// <param name="Days">The daily forecasts.</param>
public sealed record ProductForecast(
    string ProductId,
    string Method,
    DateOnly Origin,
    double Next28Days,
    double ReorderPoint,
    double OrderUpTo,
    IReadOnlyList<ForecastDay> Days)
{
    /// <summary>The product name; null if it is not in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>The product's category; null if unknown.</summary>
    public string? Category { get; init; }

    /// <summary>The method that a planner has pinned; null if it is the default one.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>
    /// The units sold so far on the day after the origin; null unless they raised the forecast or are the product's
    /// first sales.
    /// </summary>
    public int? UnitsToday { get; init; }

    /// <summary>A variant's share of its group's demand, from 0 to 1, or null if it is forecast alone.</summary>
    public double? GroupShare { get; init; }

    /// <summary>The part of the forecast, from 0 to 1, that comes from the plan of a launch, or null.</summary>
    public double? LaunchWeight { get; init; }

    /// <summary>When it was made.</summary>
    public DateTimeOffset ForecastedAt { get; init; }

    /// <summary>The number of days of sales that the forecast is based on.</summary>
    public int HistoryDays { get; init; }

    /// <summary>The yearly season that the forecast follows; null if none was found.</summary>
    public ForecastSeason? Season { get; init; }

    /// <summary>The recent rate, and each cause that moves the forecast away from it.</summary>
    public ForecastExplanation? Explanation { get; init; }

    /// <summary>The prediction intervals of the 28-day total; null for forecasts stored by older versions.</summary>
    public ForecastIntervals? Next28DaysIntervals { get; init; }

    /// <summary>The number of upcoming days with a planned promotion.</summary>
    public int PromotedDays { get; init; }

    /// <summary>
    /// The number of upcoming days with a promotion or planned price whose effect cannot be estimated.
    /// </summary>
    public int DaysOfUnknownEffect { get; init; }

    /// <summary>
    /// A warning that an effect is unknown or that the pinned method could not be used; otherwise null.
    /// </summary>
    public string? Warning { get; init; }

    /// <summary>The units in unusually large orders that the forecast excludes; null if there are none.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>The ten largest excluded orders, largest first; null if there are none.</summary>
    public IReadOnlyList<OneOffOrder>? OrdersSetAside { get; init; }

    /// <summary>The back-test of the selected method.</summary>
    public ForecastBacktest? Backtest { get; init; }

    /// <summary>The back-tests of the methods that were not selected.</summary>
    public IReadOnlyList<ForecastBacktest> OtherBacktests { get; init; } = [];

    /// <summary>The part of the reorder point that guards against errors and late deliveries.</summary>
    public double SafetyStock { get; init; }
}

/// <summary>Expected units of one day, and the bounds of its intervals.</summary>
/// <param name="Day">The day.</param>
/// <param name="Expected">Expected units.</param>
/// <param name="Low80">Lower end of the 80 % interval.</param>
/// <param name="High80">Upper end of the 80 % interval.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
public sealed record ForecastDay(
    DateOnly Day, double Expected, double Low80, double High80, double Low95, double High95);

/// <summary>Bounds of the intervals of a total.</summary>
/// <param name="Low80">Lower end of the 80 % interval.</param>
/// <param name="High80">Upper end of the 80 % interval.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
public sealed record ForecastIntervals(double Low80, double High80, double Low95, double High95);

/// <summary>An unusually large order that is excluded from a forecast.</summary>
/// <param name="OrderId">The shop's order id. The forecasting service stores no customer data.</param>
/// <param name="Day">When it was placed.</param>
/// <param name="Units">The units of the product in the order.</param>
public sealed record OneOffOrder(string OrderId, DateOnly Day, int Units);

/// <summary>
/// A method's accuracy on a product's past sales. Shares are fractions; null means insufficient data.
/// </summary>
/// <param name="Method">The method.</param>
/// <param name="Origins">The number of forecast origins that were tested.</param>
/// <param name="Rmse">The root mean squared error per day.</param>
/// <param name="Mase">The mean absolute error, scaled by that of repeating the previous week.</param>
/// <param name="Rmsse">The root mean squared error, scaled by that of repeating the previous week.</param>
/// <param name="Wape">The sum of absolute errors divided by the units sold.</param>
/// <param name="Bias">The bias; positive if the forecasts were too high.</param>
/// <param name="Coverage80">Share of days within the 80 % interval.</param>
/// <param name="Coverage95">Share of days within the 95 % interval.</param>
public sealed record ForecastBacktest(
    string Method, int Origins, double? Rmse, double? Mase, double? Rmsse, double? Wape, double? Bias,
    double? Coverage80, double? Coverage95);

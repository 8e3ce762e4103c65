namespace Ecom.Api.Forecasting;

/// <summary>A product's demand forecast.</summary>
public sealed record ForecastResponse
{
    public required string ProductId { get; init; }

    /// <summary>The product name, or null if the product is not in the catalogue.</summary>
    public string? Name { get; init; }

    public string? Category { get; init; }

    /// <summary>The method used: the fixed one, or else the default, which is "recent-rate".</summary>
    public required string Method { get; init; }

    /// <summary>The method that a planner has fixed, or null if it is the default one.</summary>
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

    /// <summary>The recent rate, and each cause that moves the forecast away from it. It is null in lists.</summary>
    public ForecastExplanation? Explanation { get; init; }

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
    public string? Warning { get; init; }

    /// <summary>The units in unusually large orders that the forecast excludes, or null if there are none.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>The ten largest excluded orders, largest first, or null if there are none.</summary>
    public IReadOnlyList<ExcludedOrder>? OrdersSetAside { get; init; }

    public required IReadOnlyList<ForecastDay> Days { get; init; }

    /// <summary>The back-test of the method used, before any cause moves it.</summary>
    public required MethodBacktest Backtest { get; init; }

    /// <summary>The back-tests of the other methods.</summary>
    public required IReadOnlyList<MethodBacktest> OtherBacktests { get; init; }

    /// <summary>The units kept in reserve against uncertain demand and late deliveries.</summary>
    public required double SafetyStock { get; init; }

    /// <summary>The stock level, in units, at which an order is due.</summary>
    public required double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that an order restores.</summary>
    public required double OrderUpTo { get; init; }
}

/// <summary>The expected units on one day, with the 80 % and 95 % intervals.</summary>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Expected">The expected demand in units.</param>
/// <param name="Low80">The lower bound of the 80% interval, in units.</param>
/// <param name="High80">The upper bound of the 80% interval, in units.</param>
/// <param name="Low95">The lower bound of the 95% interval, in units.</param>
/// <param name="High95">The upper bound of the 95% interval, in units.</param>
public sealed record ForecastDay(
    DateOnly Day, double Expected, double Low80, double High80, double Low95, double High95);

/// <summary>The 80 % and 95 % intervals of a total, in units.</summary>
/// <param name="Low80">The lower bound of the 80% interval, in units.</param>
/// <param name="High80">The upper bound of the 80% interval, in units.</param>
/// <param name="Low95">The lower bound of the 95% interval, in units.</param>
/// <param name="High95">The upper bound of the 95% interval, in units.</param>
public sealed record TotalIntervals(double Low80, double High80, double Low95, double High95);

/// <summary>An unusually large order, with its units of the product.</summary>
/// <param name="OrderId">The order's id.</param>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Units">The number of units ordered.</param>
public sealed record ExcludedOrder(string OrderId, DateOnly Day, int Units);

/// <summary>The yearly season, as far as a forecast follows it.</summary>
/// <param name="Source">Whose sales it was mainly learnt from: product, group, category or shop.</param>
/// <param name="SourceId">The product ID, group ID or category. It is null for the other sources.</param>
/// <param name="HistoryDays">The number of days of sales that it was learnt from.</param>
/// <param name="Months">
/// The daily demand in the coming January to December, relative to the year's mean. A value of 2 means twice the mean.
/// </param>
/// <param name="MovingDates">
/// The moving dates that it follows: Easter, Black Friday, Chinese New Year or Ramadan.
/// </param>
/// <param name="IsDormant">Whether the product is out of season for the next seven days.</param>
/// <param name="IsAssumed">Whether the product has sold in one period only, so that its return is assumed.</param>
public sealed record ForecastSeason(
    string Source,
    string? SourceId,
    int HistoryDays,
    IReadOnlyList<double> Months,
    IReadOnlyList<string> MovingDates,
    bool IsDormant,
    bool IsAssumed);

using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Forecast of one product with its back-test and stock levels: a row of table <c>forecasts</c>.</summary>
internal sealed record ProductForecast
{
    public required string ProductId { get; init; }

    /// <summary>The last day of sales that the forecast uses. The first point is the following day.</summary>
    public required DateOnly Origin { get; init; }

    /// <summary>The units sold on the day after the origin, or null if they did not change the forecast.</summary>
    public int? UnitsToday { get; init; }

    /// <summary>The method used: the fixed one, or else the default.</summary>
    public required string Method { get; init; }

    /// <summary>The method that a planner has pinned, or null.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>Expected units of each day.</summary>
    public required double[] Point { get; init; }

    public required double[] Low80 { get; init; }

    public required double[] High80 { get; init; }

    public required double[] Low95 { get; init; }

    public required double[] High95 { get; init; }

    /// <summary>The demand of the coming year, which begins with <see cref="Point"/>. It is null in lists.</summary>
    public DemandOutlook? Outlook { get; init; }

    /// <summary>The economic order quantity in days of demand. It is null if it is unknown, and in lists.</summary>
    public int? EconomicDays { get; init; }

    /// <summary>The yearly season, or null if there is none.</summary>
    public ForecastSeason? Season { get; init; }

    /// <summary>The recent rate and what moves it. It is null in lists.</summary>
    public ForecastExplanation? Explanation { get; init; }

    /// <summary>The same while the forecast is being made. It is not stored.</summary>
    public Explanation Steps { get; init; } = Forecasts.Explanation.None;

    public required IReadOnlyList<MethodBacktest> Backtests { get; init; }

    /// <summary>The number of days of sales that the forecast is based on.</summary>
    public required int HistoryDays { get; init; }

    /// <summary>Expected units of the next 28 days, or of the horizon if that is shorter.</summary>
    public double Next28Days { get; init; }

    // The intervals of the 28-day total.
    public double? TotalLow80 { get; init; }

    public double? TotalHigh80 { get; init; }

    public double? TotalLow95 { get; init; }

    public double? TotalHigh95 { get; init; }

    /// <summary>The actual minus the forecast four-week total for each back-test origin, latest first.</summary>
    public double[]? TotalErrors { get; init; }

    /// <summary>
    /// The planned price on each day, relative to the list price. Read days after the horizon through
    /// <see cref="DailyRatios"/>.
    /// </summary>
    public double[]? PriceRatios { get; init; }

    /// <summary>The planned list price on each day, relative to today's.</summary>
    public double[]? ListRatios { get; init; }

    /// <summary>The discount on each day, as a share of the price.</summary>
    public double[] Discounts => [.. Point.Select((_, day) => DiscountOn(day))];

    /// <summary>Returns the discount on a day of the outlook, as a share of the price.</summary>
    public double DiscountOn(int day) =>
        Math.Round(1 - (new DailyRatios(PriceRatios)[day] / new DailyRatios(ListRatios)[day]), 6);

    /// <summary>The price elasticity of demand, or null if prices changed too rarely for an estimate.</summary>
    public double? Elasticity { get; init; }

    public double? ElasticityDeviation { get; init; }

    public double? ElasticityOwnShare { get; init; }

    /// <summary>The uplift of a promotion beyond its price effect.</summary>
    public double? Advertising { get; init; }

    /// <summary>Expected price of a unit, minor units of the base currency; null if it is unknown.</summary>
    public long? ExpectedPrice { get; init; }

    public double SafetyStock { get; init; }

    public double ReorderPoint { get; init; }

    public double OrderUpTo { get; init; }

    /// <summary>The catalogue's last day of sale if the stock must last until then, otherwise null.</summary>
    public DateOnly? SoldUntil { get; init; }

    public int LeadTimeDays { get; init; }

    public double ServiceLevel { get; init; }

    /// <summary>The kinds of recent changes in the product's sales, by which forecasts can be listed.</summary>
    public string[] ChangeKinds { get; init; } = [];

    /// <summary>The description of those changes, or null if there are none.</summary>
    public string? ChangeWarning { get; init; }

    /// <summary>The units in unusually large orders that the forecast excludes.</summary>
    public int UnitsSetAside { get; init; }

    /// <summary>The largest excluded orders as JSON. It is null if there are none.</summary>
    public string? OrdersSetAside { get; init; }

    public DateTimeOffset ForecastedAt { get; init; }

    /// <summary>The product name, joined from the catalogue when the forecast is read.</summary>
    public string? Name { get; init; }

    /// <summary>The category, joined from the catalogue when the forecast is read.</summary>
    public string? Category { get; init; }

    /// <summary>A variant's share of its group's demand, or null if it is forecast alone.</summary>
    public double? GroupShare { get; init; }

    /// <summary>The part of the forecast that comes from the plan of a launch, or null without one.</summary>
    public double? LaunchWeight { get; init; }

    /// <summary>The run that made it.</summary>
    public long RunId { get; init; }
}

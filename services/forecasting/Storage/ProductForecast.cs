using Ecom.Forecasting.Demand;

namespace Ecom.Forecasting.Storage;

/// <summary>Forecast of one product with its back-test and stock levels: a row of table <c>forecasts</c>.</summary>
internal sealed record ProductForecast
{
    public required string ProductId { get; init; }

    /// <summary>Last day of sales that the forecast knows; the first point is the day after it.</summary>
    public required DateOnly Origin { get; init; }

    /// <summary>Units of the day after it that the forecast counts with; null if they have not changed it.</summary>
    public int? UnitsToday { get; init; }

    /// <summary>The method that was fixed, or else won the back-test.</summary>
    public required string Method { get; init; }

    /// <summary>The method that a planner has fixed; null if back-tests choose.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>Expected units of each day.</summary>
    public required double[] Point { get; init; }

    public required double[] Low80 { get; init; }

    public required double[] High80 { get; init; }

    public required double[] Low95 { get; init; }

    public required double[] High95 { get; init; }

    public required IReadOnlyList<MethodBacktest> Backtests { get; init; }

    /// <summary>Days of sales that the forecast rests on.</summary>
    public required int HistoryDays { get; init; }

    /// <summary>Expected units of the next 28 days, or of the horizon if that is shorter.</summary>
    public required double Next28Days { get; init; }

    // Of the next 28 days together. Null in a forecast from before these columns.
    public double? TotalLow80 { get; init; }

    public double? TotalHigh80 { get; init; }

    public double? TotalLow95 { get; init; }

    public double? TotalHigh95 { get; init; }

    /// <summary>
    /// By how much four weeks of the past came out above what was forecast of them, one value per origin of the
    /// back-test, the latest first; null in a forecast from before this column.
    /// </summary>
    public double[]? TotalErrors { get; init; }

    /// <summary>What the plain mean of eight weeks says of the next 28 days; kept with the records.</summary>
    public double PlainTotal { get; init; }

    /// <summary>What it says of any one week.</summary>
    public double PlainWeek { get; init; }

    /// <summary>Planned price of each day over the list price; null in a forecast from before this column.</summary>
    public double[]? PriceRatios { get; init; }

    /// <summary>Planned list price of each day over that of today; null in one from before this column.</summary>
    public double[]? ListRatios { get; init; }

    /// <summary>Share that promotions take off the price of each day.</summary>
    public double[] Discounts => [.. Point.Select((_, day) =>
        Math.Round(1 - ((PriceRatios?[day] ?? 1) / (ListRatios?[day] ?? 1)), 6))];

    /// <summary>How demand follows price; null where prices moved too seldom to tell.</summary>
    public double? Elasticity { get; init; }

    public double? ElasticityDeviation { get; init; }

    public double? ElasticityOwnShare { get; init; }

    /// <summary>What a promotion sells beyond what its price does; null in one from before this column.</summary>
    public double? Advertising { get; init; }

    /// <summary>Expected price of a unit, minor units of the base currency; null if it is unknown.</summary>
    public long? ExpectedPrice { get; init; }

    public required double SafetyStock { get; init; }

    public required double ReorderPoint { get; init; }

    public required double OrderUpTo { get; init; }

    /// <summary>Last day on which the catalogue sells it, if stock has to last until then; else null.</summary>
    public DateOnly? SoldUntil { get; init; }

    public required int LeadTimeDays { get; init; }

    public required double ServiceLevel { get; init; }

    /// <summary>Units of unusually large orders that it leaves out.</summary>
    public required int UnitsSetAside { get; init; }

    /// <summary>The largest of these orders, as JSON; null without any, and in one from before this column.</summary>
    public string? OrdersSetAside { get; init; }

    public required DateTimeOffset ForecastedAt { get; init; }

    /// <summary>From the catalogue, where the forecast is read.</summary>
    public string? Name { get; init; }

    /// <summary>From the catalogue, where the forecast is read.</summary>
    public string? Category { get; init; }

    /// <summary>The run that made it.</summary>
    public long RunId { get; init; }
}

/// <summary>Units sold of one product on the days on which it sold, ascending.</summary>
internal sealed record ProductSales
{
    public required string ProductId { get; init; }

    public required DateOnly[] Days { get; init; }

    public required long[] Units { get; init; }

    /// <summary>Number of orders with these units on each day.</summary>
    public required long[] Orders { get; init; }

    /// <summary>Units of unusually large orders, which are not in <see cref="Units"/>.</summary>
    public required int UnitsSetAside { get; init; }

    /// <summary>The largest of these orders, as JSON; null without any.</summary>
    public string? OrdersSetAside { get; init; }

    /// <summary>Last day on which the catalogue sells it; null if no end is known.</summary>
    public DateOnly? LastDay { get; init; }
}

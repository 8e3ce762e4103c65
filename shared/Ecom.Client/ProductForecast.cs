namespace Ecom.Client;

/// <summary>What a product is expected to sell.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Method">How it was forecast.</param>
/// <param name="Origin">Last day of sales that it knows.</param>
/// <param name="Next28Days">Expected units of the next 28 days.</param>
/// <param name="ReorderPoint">Stock at which an order is due.</param>
/// <param name="OrderUpTo">Stock that an order should lead to.</param>
/// <param name="Days">Day by day.</param>
public sealed record ProductForecast(
    string ProductId,
    string Method,
    DateOnly Origin,
    double Next28Days,
    double ReorderPoint,
    double OrderUpTo,
    IReadOnlyList<ForecastDay> Days)
{
    /// <summary>Null if the catalogue does not know the product.</summary>
    public string? Name { get; init; }

    /// <summary>Null if unknown.</summary>
    public string? Category { get; init; }

    /// <summary>The method that a planner has fixed; null if back-tests choose.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>Units sold so far on the day after the origin; null unless they raised it or are its first.</summary>
    public int? UnitsToday { get; init; }

    /// <summary>When it was made.</summary>
    public DateTimeOffset ForecastedAt { get; init; }

    /// <summary>Days of sales that it rests on.</summary>
    public int HistoryDays { get; init; }

    /// <summary>Intervals of the next 28 days together; null in a forecast from before they were kept.</summary>
    public ForecastIntervals? Next28DaysIntervals { get; init; }

    /// <summary>Coming days on which a promotion is planned.</summary>
    public int PromotedDays { get; init; }

    /// <summary>Coming days with a promotion or a planned price that the forecast cannot count with.</summary>
    public int DaysOfUnknownEffect { get; init; }

    /// <summary>Says so in words, and if the fixed method could not be used; null if neither holds.</summary>
    public string? Warning { get; init; }

    /// <summary>Units of unusually large orders that the forecast leaves out; null without any.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>The ten largest of these orders, the largest first; null without any.</summary>
    public IReadOnlyList<OneOffOrder>? OrdersSetAside { get; init; }

    /// <summary>How the method did on the product's past.</summary>
    public ForecastBacktest? Backtest { get; init; }

    /// <summary>How the methods did that lost.</summary>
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

/// <summary>An unusually large order that a forecast leaves out.</summary>
/// <param name="OrderId">The shop's number of it; forecasting knows no customers.</param>
/// <param name="Day">When it was placed.</param>
/// <param name="Units">Its units of the product.</param>
public sealed record OneOffOrder(string OrderId, DateOnly Day, int Units);

/// <summary>How a method did on a product's past. Shares are fractions; null is too little to tell.</summary>
/// <param name="Method">The method.</param>
/// <param name="Origins">Days that it forecast from.</param>
/// <param name="Rmse">Root of the mean squared error of a day.</param>
/// <param name="Mase">Mean absolute error over that of repeating the week before.</param>
/// <param name="Rmsse">The same with squared errors.</param>
/// <param name="Wape">Sum of the absolute errors over what was sold.</param>
/// <param name="Bias">Above 0: too much was expected.</param>
/// <param name="Coverage80">Share of days within the 80 % interval.</param>
/// <param name="Coverage95">Share of days within the 95 % interval.</param>
public sealed record ForecastBacktest(
    string Method, int Origins, double? Rmse, double? Mase, double? Rmsse, double? Wape, double? Bias,
    double? Coverage80, double? Coverage95);

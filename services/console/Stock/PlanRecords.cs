namespace Ecom.Console.Stock;

/// <summary>A discount on some products, on a category or on the whole shop.</summary>
public sealed record Promotion(
    string PromotionId,
    string Name,
    string? Category,
    string[]? Products,
    DateOnly FirstDay,
    DateOnly LastDay,
    double Discount);

/// <summary>Days with unusual sales, such as a holiday or a closure.</summary>
public sealed record CalendarEvent(
    string EventId, string Name, string Kind, string? Category, DateOnly FirstDay, DateOnly LastDay);

/// <summary>The expected result of a plan. Amounts are in minor units of the shop's currency.</summary>
public sealed record PlanOutcome(
    double Units, double? UnitsLost, long? NetRevenue, long? Margin, long? MarginLow80, long? MarginHigh80,
    int? Order);

/// <summary>A product's demand forecast, in units.</summary>
public sealed record Forecast(
    string ProductId,
    string Method,
    string? FixedMethod,
    double? GroupShare,
    double? LaunchWeight,
    DateOnly Origin,
    double Next28Days,
    ForecastRange? Next28DaysIntervals,
    string? Warning,
    int? UnitsSetAside,
    OneOffOrder[]? OrdersSetAside,
    ForecastSeason? Season,
    ForecastDay[] Days,
    ForecastBacktest Backtest);

/// <summary>The yearly season of a forecast, and where it was learnt from.</summary>
public sealed record ForecastSeason(
    string Source, string? SourceId, int HistoryDays, double[] Months, string[] MovingDates, bool IsDormant);

/// <summary>The 80% interval of a total.</summary>
public sealed record ForecastRange(double Low80, double High80);

/// <summary>The expected demand of a day, with its 80% interval.</summary>
public sealed record ForecastDay(DateOnly Day, double Expected, double Low80, double High80);

/// <summary>How well a method would have forecast past days.</summary>
public sealed record ForecastBacktest(double? Rmse, double? Bias, double? Coverage80);

/// <summary>An unusually large order that a forecast leaves out.</summary>
public sealed record OneOffOrder(string OrderId, DateOnly Day, int Units);

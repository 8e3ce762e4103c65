using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Forecasting;

/// <summary>The <c>Forecasting</c> configuration section, which is validated at startup.</summary>
internal sealed class ForecastingOptions
{
    public const string Section = "Forecasting";

    /// <summary>The default service level.</summary>
    public const double UsualLevel = 0.95;

    /// <summary>Overrides <c>Shop:BaseCurrency</c> for this service. The default is the shop's.</summary>
    [RegularExpression("^[A-Z]{3}$")]
    public string? BaseCurrency { get; init; }

    /// <summary>The country whose public holidays count as events. The default is the shop's country.</summary>
    public string Holidays { get; init; } = "";

    /// <summary>
    /// The number of days in <c>GET /v1/products/{id}/forecast</c>, on which methods are compared. It limits neither
    /// lead times nor the twelve-month outlook.
    /// </summary>
    [Range(7, 365)]
    public int HorizonDays { get; init; } = 28;

    /// <summary>How many days of sales a forecast uses. A yearly season needs a year.</summary>
    [Range(28, 3_650)]
    public int HistoryDays { get; init; } = 1_100;

    /// <summary>The number of past dates from which each product's forecast is backtested.</summary>
    [Range(1, 100)]
    public int BacktestOrigins { get; init; } = 56;

    /// <summary>How often all forecasts are recomputed if something has sold.</summary>
    [DurationRange("00:00:01", "30.00:00:00")]
    public TimeSpan RefreshInterval { get; init; } = TimeSpan.FromHours(1);

    /// <summary>About how many products or groups the weekly backtest of accuracy samples. 0 turns it off.</summary>
    [Range(0, 2_000)]
    public int BacktestProducts { get; init; } = 1_000;

    /// <summary>How often stock levels are checked for reorder proposals.</summary>
    [DurationRange("00:00:01", "1.00:00:00")]
    public TimeSpan ReorderInterval { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The number of days from ordering stock to its arrival, up to 365.</summary>
    [Range(0, 365)]
    public int LeadTimeDays { get; init; } = 7;

    /// <summary>The number of days between two reviews of the stock by a planner.</summary>
    [Range(1, 60)]
    public int ReviewDays { get; init; } = 1;

    /// <summary>How many days of demand an order covers beyond the reorder point, up to 365.</summary>
    [Range(0, 365)]
    public int CoverDays { get; init; } = 14;

    /// <summary>The yearly cost of holding stock (capital, space and spoilage), as a share of the unit cost.</summary>
    [Range(0.001, 10)]
    public double HoldingRate { get; init; } = 0.25;

    /// <summary>The target probability that stock lasts until the next delivery.</summary>
    [Range(0.5, 0.9999)]
    public double ServiceLevel { get; init; } = UsualLevel;
}

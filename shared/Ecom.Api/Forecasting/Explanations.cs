namespace Ecom.Api.Forecasting;

/// <summary>Why a forecast differs from recent sales. The rate and the causes add up to the forecast.</summary>
/// <param name="Basis">
/// `recent` if a planner has chosen recent sales without a season, and otherwise `automatic`.
/// </param>
/// <param name="RecentRate">
/// The units sold on an average day of the last eight weeks, or since the start of the sale.
/// </param>
/// <param name="Causes">What moves the forecast away from that rate.</param>
public sealed record ForecastExplanation(string Basis, double RecentRate, IReadOnlyList<ForecastCause> Causes);

/// <summary>What one cause adds to a forecast. Negative units lower it.</summary>
/// <param name="Kind">
/// One of stock_out, event, price, group, latest_weeks, change, usual_level, season, season_seen_once, growth, fading,
/// new_product, today, method, launch, correction and not_on_sale.
/// </param>
/// <param name="Units">The units in the next 28 days.</param>
/// <param name="YearUnits">The units in the next 52 weeks.</param>
/// <param name="Trust">For a season, the share of it that counts in the next 28 days, from 0 to 1.</param>
public sealed record ForecastCause(string Kind, double Units, double YearUnits, double? Trust)
{
    public const string StockOut = "stock_out";
    public const string Event = "event";
    public const string Price = "price";
    public const string Group = "group";
    public const string LatestWeeks = "latest_weeks";
    public const string Change = "change";
    public const string UsualLevel = "usual_level";
    public const string Season = "season";
    public const string SeasonSeenOnce = "season_seen_once";
    public const string Growth = "growth";
    public const string Fading = "fading";
    public const string NewProduct = "new_product";
    public const string Today = "today";
    public const string Method = "method";
    public const string Launch = "launch";
    public const string Correction = "correction";
    public const string NotOnSale = "not_on_sale";
}

/// <summary>What a planner has chosen to base the forecasts of a product, a category or the shop on.</summary>
public sealed record ForecastBasis
{
    public const string Automatic = "automatic";
    public const string Recent = "recent";

    /// <summary>The product or group, or null for a wider choice.</summary>
    public string? ProductId { get; init; }

    /// <summary>The category, or null for a product or the whole shop.</summary>
    public string? Category { get; init; }

    /// <summary>`recent` for recent sales without a season, or `automatic` for Ecom's forecast.</summary>
    public required string Basis { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that chose it.</summary>
    public required string UpdatedBy { get; init; }
}

/// <summary>All choices of what forecasts are based on.</summary>
/// <param name="Choices">The choices, the widest first.</param>
public sealed record ForecastBasisList(IReadOnlyList<ForecastBasis> Choices);

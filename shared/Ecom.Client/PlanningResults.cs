namespace Ecom.Client;

/// <summary>A manual forecast correction and its outcome.</summary>
/// <param name="CorrectionId">The correction.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Factor">The demand multiplier: 1.5 means 50% more.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">The last day, inclusive.</param>
/// <param name="Reason">Why it was made.</param>
/// <param name="MadeBy">The client whose API key made the correction.</param>
/// <param name="HasHelped">Whether the correction made the forecast more accurate; null until that is known.</param>
public sealed record ForecastCorrection(
    Guid CorrectionId,
    string ProductId,
    double Factor,
    DateOnly FirstDay,
    DateOnly LastDay,
    string Reason,
    string MadeBy,
    bool? HasHelped)
{
    /// <summary>A warning if it names a bundle. Only the response to saving it has one.</summary>
    public string? Warning { get; init; }

    /// <summary>When it was made.</summary>
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>
    /// The first day on which the correction is evaluated; null until one of its days has been forecast.
    /// </summary>
    public DateOnly? JudgedFrom { get; init; }

    /// <summary>The last day on which the correction is evaluated.</summary>
    public DateOnly? JudgedUntil { get; init; }

    /// <summary>The units sold on the evaluated days; null until they have passed.</summary>
    public long? JudgedSold { get; init; }

    /// <summary>The units forecast for the evaluated days without the correction.</summary>
    public double? Uncorrected { get; init; }

    /// <summary>The units forecast for the evaluated days with the correction.</summary>
    public double? Corrected { get; init; }

    /// <summary>The units sold on all days of the correction; null until they have passed.</summary>
    public long? Sold { get; init; }
}

/// <summary>Four-week forecasts compared with actual sales. Shares are fractions.</summary>
/// <param name="Group">Product, category, method or day of the forecasts; "shop" for all.</param>
/// <param name="Forecasts">The number of forecasts whose four weeks have passed.</param>
/// <param name="Sold">Units sold.</param>
/// <param name="Expected">Units forecast.</param>
/// <param name="Wape">The sum of absolute errors divided by the units sold; null if nothing was sold.</param>
/// <param name="PlainMeanWape">The WAPE of a baseline that predicts the mean of the previous eight weeks.</param>
/// <param name="Bias">The bias; positive if the forecasts were too high.</param>
/// <param name="Within80">Share within the 80 % interval.</param>
/// <param name="Within95">Share within the 95 % interval.</param>
public sealed record ForecastAccuracy(
    string Group,
    int Forecasts,
    long Sold,
    double Expected,
    double? Wape,
    double? PlainMeanWape,
    double? Bias,
    double? Within80,
    double? Within95)
{
    /// <summary>"live" for forecasts that were served, or "backtest" for those made later from older sales.</summary>
    public string Source { get; init; } = "live";

    /// <summary>The units that the mean of the previous eight weeks expected.</summary>
    public double PlainMeanExpected { get; init; }

    /// <summary>The units forecast for days without stock. No other member includes them.</summary>
    public double ExpectedWhileSoldOut { get; init; }

    /// <summary>The part of the units sold that belongs to products without a forecast, such as new ones.</summary>
    public long SoldWithoutForecast { get; init; }

    /// <summary>The share of the products that were tested. It is below 1 in the backtest of a large shop.</summary>
    public double? SampleShare { get; init; }
}

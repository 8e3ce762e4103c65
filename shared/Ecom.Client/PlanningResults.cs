namespace Ecom.Client;

/// <summary>The list price with the greatest expected margin. Amounts are minor units of the base currency.</summary>
/// <param name="PriceToday">Today's list price.</param>
/// <param name="BestPrice">The best one within the limits.</param>
/// <param name="Today">The plan as it stands.</param>
/// <param name="Changed">The plan at the best price.</param>
public sealed record BestPriceAnswer(long PriceToday, long BestPrice, PlanOutcome Today, PlanOutcome Changed)
{
    /// <summary>The product.</summary>
    public string? ProductId { get; init; }
}

/// <summary>A correction by hand, and whether it helped.</summary>
/// <param name="CorrectionId">The correction.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Factor">1.5 is 50 % more.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">Last day, which still counts.</param>
/// <param name="Reason">Why it was made.</param>
/// <param name="MadeBy">Client of the key that made it.</param>
/// <param name="HasHelped">Whether the forecast was nearer with it; null until that is known.</param>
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
    /// <summary>When it was made.</summary>
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>First of its days that were forecast, on which it is judged; null until there are any.</summary>
    public DateOnly? JudgedFrom { get; init; }

    /// <summary>Last of these days.</summary>
    public DateOnly? JudgedUntil { get; init; }

    /// <summary>Units sold on the judged days; null until they are over.</summary>
    public long? JudgedSold { get; init; }

    /// <summary>Units that were forecast for the judged days without it.</summary>
    public double? Uncorrected { get; init; }

    /// <summary>Units that were forecast for them with it.</summary>
    public double? Corrected { get; init; }

    /// <summary>Units sold on all its days; null until they are over.</summary>
    public long? Sold { get; init; }
}

/// <summary>Forecasts of four weeks compared with what was sold. Shares are fractions.</summary>
/// <param name="Group">Product, category, method or day of the forecasts; "shop" for all.</param>
/// <param name="Forecasts">Forecasts whose four weeks are over.</param>
/// <param name="Sold">Units sold.</param>
/// <param name="Expected">Units forecast.</param>
/// <param name="Wape">Sum of the absolute errors over what was sold; null if nothing was.</param>
/// <param name="PlainMeanWape">The same for the plain mean of the eight weeks before.</param>
/// <param name="Bias">Above 0: too much was expected.</param>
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
    double? Within95);

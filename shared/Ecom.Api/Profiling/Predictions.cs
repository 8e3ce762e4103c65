using System.Text.Json.Serialization;

namespace Ecom.Api.Profiling;

/// <summary>The purchase predictions for a customer. Amounts are in minor units of the base currency.</summary>
public sealed record PredictionResponse
{
    public required string CustomerId { get; init; }

    /// <summary>The version of the purchase models, or 0 if the predictions were made without them.</summary>
    public required int ModelVersion { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The probability of an order within 30 days.</summary>
    public required double BuysWithin30Days { get; init; }

    /// <summary>The probability of an order within 90 days.</summary>
    public required double BuysWithin90Days { get; init; }

    /// <summary>The probability of no order within 90 days.</summary>
    public required double Leaves { get; init; }

    /// <summary>The median date of the next order, or null if it is more than a year away.</summary>
    public required DateOnly? NextOrder { get; init; }

    /// <summary>The expected (mean) spend over 90 days, in minor units. Use it to sum over many customers.</summary>
    public required long ExpectedSpend { get; init; }

    /// <summary>The median spend over 90 days, in minor units. It is 0 if an order is unlikely.</summary>
    public required long TypicalSpend { get; init; }

    /// <summary>One to three factors that most affect the probability of an order, strongest first.</summary>
    public required IReadOnlyList<PredictionReason> Reasons { get; init; }

    /// <summary>The probability that the customer has not churned, which means that they order within a year.</summary>
    public required double Active { get; init; }

    /// <summary>The expected number of days with an order in the next year.</summary>
    public required double ExpectedOrders { get; init; }

    /// <summary>The expected value of those orders after refunds and disputes.</summary>
    public required long LifetimeValue { get; init; }

    /// <summary>The lower end of that value's 80 % interval.</summary>
    public required long LifetimeValueLow { get; init; }

    /// <summary>The upper end of that value's 80 % interval.</summary>
    public required long LifetimeValueHigh { get; init; }

    /// <summary>The share of the spend that is net sales, without tax, shipping and gift cards.</summary>
    public double NetShare { get; init; }

    /// <summary>The lifetime value as net sales, in minor units.</summary>
    public long NetLifetimeValue => (long)Math.Round(LifetimeValue * NetShare);

    /// <summary>The margin on that value, or null if the products' costs are unknown.</summary>
    public required long? LifetimeMargin { get; init; }

    /// <summary>The curve from which all other figures follow, for each month of the next year.</summary>
    public required IReadOnlyList<CurvePoint> Curve { get; init; }
}

/// <summary>A factor that makes an order more or less likely.</summary>
/// <param name="What">The factor, such as "days since the last order".</param>
/// <param name="Value">The customer's value for the factor.</param>
/// <param name="Makes">Whether it makes an order "more likely" or "less likely" than for a typical customer.</param>
/// <param name="Text">The reason as a sentence, such as "Has ordered once and has not been back for 15 days."</param>
public sealed record PredictionReason(string What, double Value, string Makes, string Text);

/// <summary>What is expected of a customer from now until a later day.</summary>
/// <param name="Days">The number of days from now.</param>
/// <param name="Orders">The expected number of days with an order.</param>
/// <param name="Buys">The probability of at least one order.</param>
/// <param name="Spend">The expected spend, in minor units of the base currency.</param>
public sealed record CurvePoint(int Days, double Orders, double Buys, long Spend);

/// <summary>The stored predictions for a customer. Amounts are in minor units of the base currency.</summary>
public sealed record ScoredCustomer
{
    public required string CustomerId { get; init; }

    /// <summary>The version of the purchase models, or null if the predictions were made without them.</summary>
    public required int? ModelVersion { get; init; }

    /// <summary>The probability of an order within 30 days.</summary>
    public required float? BuysWithin30Days { get; init; }

    /// <summary>The probability of an order within 90 days.</summary>
    public required float? BuysWithin90Days { get; init; }

    /// <summary>The expected spend over 90 days, in minor units.</summary>
    public required long? ExpectedSpend { get; init; }

    /// <summary>
    /// The customer's average 90-day spend over the last year, multiplied by the probability of no order within 90
    /// days, in minor units.
    /// </summary>
    public required long? AtRisk { get; init; }

    /// <summary>The expected number of days with an order in the next year.</summary>
    public float? ExpectedOrders { get; init; }

    /// <summary>The expected value of those orders after refunds and disputes, in minor units.</summary>
    public long? LifetimeValue { get; init; }

    /// <summary>The lower end of that value's 80 % interval.</summary>
    public long? LifetimeValueLow { get; init; }

    /// <summary>The upper end of that value's 80 % interval.</summary>
    public long? LifetimeValueHigh { get; init; }

    /// <summary>The margin on that value, or null if the products' costs are unknown.</summary>
    public long? LifetimeMargin { get; init; }

    /// <summary>The probability that the customer has not churned, which means that they order within a year.</summary>
    public float? Active { get; init; }

    /// <summary>The median time of the next order, or null if it is more than a year away.</summary>
    public DateTimeOffset? NextOrderAt { get; init; }

    public required DateTimeOffset MadeAt { get; init; }

    /// <summary>Whether the customer has granted the purpose "marketing". Only lists have it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? MarketingConsent { get; init; }

    /// <summary>Whether the payment of each order was held or blocked, and is undecided. Only lists have it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsSuspected { get; init; }
}

/// <summary>The prediction for a customer over the next year.</summary>
/// <param name="CustomerId">The customer id.</param>
/// <param name="Model">The model that shapes the customer's curve: "MBG/NBD".</param>
/// <param name="At">The time of the prediction.</param>
/// <param name="ExpectedOrders">The expected number of days with an order.</param>
/// <param name="Value">The expected value of those orders, in minor units of the base currency.</param>
/// <param name="Active">The probability that the customer orders within a year.</param>
/// <param name="ValueLow">The lower end of the value's 80 % interval.</param>
/// <param name="ValueHigh">The upper end of the value's 80 % interval.</param>
/// <param name="Margin">The margin on the value, or null if the products' costs are unknown.</param>
/// <param name="NetValue">The value as net sales, in minor units.</param>
public sealed record LifetimeResponse(
    string CustomerId, string Model, DateTimeOffset At, double ExpectedOrders, long Value, double Active,
    long ValueLow, long ValueHigh, long? Margin, long NetValue)
{
    public static LifetimeResponse From(PredictionResponse all) => new(
        all.CustomerId, "MBG/NBD", all.At, all.ExpectedOrders, all.LifetimeValue, all.Active, all.LifetimeValueLow,
        all.LifetimeValueHigh, all.LifetimeMargin, all.NetLifetimeValue);
}

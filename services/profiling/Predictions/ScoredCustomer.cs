namespace Ecom.Profiling.Predictions;

/// <summary>The stored predictions for a customer. Amounts are in minor units of the base currency.</summary>
internal sealed record ScoredCustomer
{
    public required string CustomerId { get; init; }

    /// <summary>The version of the purchase models. If there are none, it is null, as are their predictions.</summary>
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

    /// <summary>
    /// The expected number of days with an order in the next year. Null if there is no lifetime model.
    /// </summary>
    public float? ExpectedOrders { get; init; }

    /// <summary>The expected value of those orders, in minor units. Null if there is no lifetime model.</summary>
    public long? LifetimeValue { get; init; }

    /// <summary>The probability that the customer has not churned. Null if there is no lifetime model.</summary>
    public float? Active { get; init; }

    public required DateTimeOffset MadeAt { get; init; }
}

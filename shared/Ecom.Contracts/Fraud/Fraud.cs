using System.Text.Json.Serialization;

namespace Ecom.Contracts.Fraud;

/// <summary>The action to take on a payment.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FraudDecision>))]
public enum FraudDecision
{
    /// <summary>Allow the payment.</summary>
    Allow,

    /// <summary>Send the payment to manual review.</summary>
    Review,

    /// <summary>Block the payment.</summary>
    Block,
}

/// <summary>The urgency of an alert, lowest first. An alert's severity never decreases.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FraudSeverity>))]
public enum FraudSeverity
{
    /// <summary>Review when time permits.</summary>
    Low,

    /// <summary>Review today.</summary>
    Medium,

    /// <summary>Review within the hour.</summary>
    High,

    /// <summary>Review immediately.</summary>
    Critical,
}

/// <summary>The entities involved in a suspicious payment. Hashes are the keyed hashes computed by ingestion.</summary>
public sealed record FraudEntities
{
    /// <summary>Customer id; null if anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Keyed hash of the card; null if unknown.</summary>
    public string? CardHash { get; init; }

    /// <summary>Device id; null if unknown.</summary>
    public string? DeviceId { get; init; }

    /// <summary>Keyed hash of the IP address; null if unknown.</summary>
    public string? IpHash { get; init; }
}

/// <summary>
/// An alert about suspected fraud that needs human review. Published by fraud, and also as raw JSON on the exchange
/// fraud.alerts.
/// </summary>
public sealed record FraudAlertRaised
{
    /// <summary>Deterministic id: the same payment gives the same alert.</summary>
    public required Guid AlertId { get; init; }

    /// <summary>The id of the alert's first payment.</summary>
    public required string PaymentId { get; init; }

    /// <summary>Order id; null if unknown.</summary>
    public string? OrderId { get; init; }

    /// <summary>Customer id; null if anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>The decision on the payment: review or block.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The amount of the first payment.</summary>
    public required Money Amount { get; init; }

    /// <summary>Reasons, strongest first.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }

    /// <summary>When the alert was raised, in UTC.</summary>
    public required DateTimeOffset RaisedAt { get; init; }

    /// <summary>Trace id of the payment's request; null if not sampled.</summary>
    public string? TraceId { get; init; }

    /// <summary>
    /// The entity, leading reason and window start, for example "device:d-7|device_ring|2026-03-01T10:01:30Z". Payments
    /// with the same entity and reason within the window join the alert. Null if the alert was stored without it.
    /// </summary>
    public string? DedupKey { get; init; }

    /// <summary>The alert's urgency; null if it was not recorded.</summary>
    public FraudSeverity? Severity { get; init; }

    /// <summary>The number of payments in the alert, which is 1 when it is raised.</summary>
    public int Occurrences { get; init; } = 1;

    /// <summary>The entities involved in the first payment.</summary>
    public FraudEntities? Entities { get; init; }

    /// <summary>The total amount at risk across the alert's payments, in the base currency.</summary>
    public Money? AmountAtRisk { get; init; }

    /// <summary>The alert's version. It starts at 1 and increases by one with each change.</summary>
    public int Version { get; init; } = 1;

    /// <summary>The event time of the first payment attempt, in UTC.</summary>
    public DateTimeOffset? OccurredAt { get; init; }

    /// <summary>The version of the rules used for the decision.</summary>
    public string? DecidedBy { get; init; }

    /// <summary>The version of the model used together with the rules; null if only rules were used.</summary>
    public int? ModelVersion { get; init; }

    /// <summary>Why only rules were used although a model exists; null if there was no fallback.</summary>
    public string? Fallback { get; init; }

    /// <summary>True if the online state was incomplete or unavailable when the decision was made.</summary>
    public bool Degraded { get; init; }

    /// <summary>The case that the alert opened or joined.</summary>
    public Guid? CaseId { get; init; }

    /// <summary>
    /// The ring of linked customers, if the alert covers a ring; otherwise null. Payments of all the ring's customers
    /// join the alert.
    /// </summary>
    public Guid? RingId { get; init; }

    /// <summary>
    /// The number of customers in the ring, including the payment's customer; null if there is no ring.
    /// </summary>
    public int? RingCustomers { get; init; }

    /// <summary>The payment's probability of fraud and expected loss; null if it was not recorded.</summary>
    public FraudRisk? Risk { get; init; }
}

using System.Text.Json.Serialization;
using Ecom.Contracts.Fraud;

namespace Ecom.Api.Fraud;

/// <summary>The data that a decision is based on.</summary>
public abstract record DecisionDetails
{
    public required string PaymentId { get; init; }

    /// <summary>The ids that other systems have for the payment. Each of them finds it.</summary>
    public IReadOnlyList<string> OtherIds { get; init; } = [];

    /// <summary>Who has reported the payment, in order of arrival: checkout, shop or provider.</summary>
    public IReadOnlyList<string> ReportedBy { get; init; } = [];

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The probability, expected loss and threshold. Null if the decision was stored without it.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>Whether the checkout was asked for 3-D Secure and has not reported a result.</summary>
    public bool StepUp { get; init; }

    /// <summary>The codes of the reasons that the team had cleared for this customer and card.</summary>
    public IReadOnlyList<string> ClearedReasons { get; init; } = [];

    /// <summary>The reasons for the decision, strongest first.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }

    /// <summary>The version of the rule set that made the decision.</summary>
    public required string DecidedBy { get; init; }

    /// <summary>The model's prediction, or null if the model was not used.</summary>
    public required ModelPrediction? Model { get; init; }

    /// <summary>
    /// The version of the cost policy that turned the model's score into a decision. Null if the model was not used.
    /// </summary>
    public required string? Policy { get; init; }

    /// <summary>The reason why only rules were used although there is a model. Null if there was no fallback.</summary>
    public required string? Fallback { get; init; }

    /// <summary>
    /// The challenger's prediction, which does not affect the decision. Null if there was no challenger.
    /// </summary>
    public required ModelPrediction? Challenger { get; init; }

    public required DateTimeOffset DecidedAt { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>The channel through which the payment first arrived.</summary>
    public required Arrival Arrival { get; init; }

    /// <summary>Whether the payment is part of a history import. Such payments raise no alerts.</summary>
    public required bool Backfill { get; init; }

    /// <summary>The alert that the payment raised or joined, or null if there is none.</summary>
    public required Guid? AlertId { get; init; }

    /// <summary>
    /// The numeric features that the rules evaluated, computed from strictly earlier events and the payment's own
    /// fields.
    /// </summary>
    public required IReadOnlyDictionary<string, double?> Features { get; init; }

    /// <summary>The text features that the rules evaluated. The card, addresses and e-mail are keyed hashes.</summary>
    public required IReadOnlyDictionary<string, string> Texts { get; init; }

    /// <summary>The text features that were found on lists.</summary>
    public required IReadOnlyList<ListHit> Listed { get; init; }

    /// <summary>The shadow rules that matched, as code@version. They do not affect the decision.</summary>
    public required IReadOnlyList<string> Shadow { get; init; }

    public required string? TraceId { get; init; }

    /// <summary>
    /// True if the history of earlier events was incomplete or unavailable. The payment is screened again when it is
    /// back, which adds a revision.
    /// </summary>
    public required bool Degraded { get; init; }

    /// <summary>
    /// Why the decision is degraded, or null if it is not. With <c>redis_unavailable</c>, only lists, known frauds
    /// and the payment were used. With <c>rebuilding</c>, the features may lack earlier events.
    /// </summary>
    public string? DegradedBecause { get; init; }

    /// <summary>
    /// The request fields that had no effect: invalid values, own fields that are undefined or came too late, and
    /// results that contradict another system's. Absent when a stored decision is looked up.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>The first decision and each later one. Empty until the decision is revised.</summary>
    public IReadOnlyList<DecisionRevision> Revisions { get; init; } = [];
}

/// <summary>The decision on a payment and the data it is based on.</summary>
public sealed record DecisionResponse : DecisionDetails
{
    /// <summary>The current decision. During a step-up, it is the one that applies without 3-D Secure.</summary>
    public required FraudDecision Decision { get; init; }
}

/// <summary>The channel through which a payment first arrived.</summary>
public enum Arrival
{
    Bus,
    Request,
}

/// <summary>A text feature that was found on a list.</summary>
/// <param name="List">The list's name.</param>
/// <param name="Value">The matching value.</param>
public readonly record struct ListHit(
    [property: JsonPropertyName("list")] string List, [property: JsonPropertyName("value")] string Value);

/// <summary>A model version's prediction for a payment. It is stored with the decision.</summary>
public sealed record ModelPrediction
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The calibrated probability that the payment is fraudulent, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>
    /// The share of known payments that are less anomalous, from 0 to 1. It does not depend on labels. Null if the
    /// version has no anomaly score.
    /// </summary>
    public double? Anomaly { get; init; }

    /// <summary>
    /// The share, from 0 to 1, with which an earlier release counted a model that was trained on few frauds. Null in
    /// new decisions, where the model counts in full.
    /// </summary>
    public double? Credibility { get; init; }

    /// <summary>The decision with the lowest expected cost for this score under the cost policy.</summary>
    public required FraudDecision Decision { get; init; }
}

/// <summary>A decision as it stood at first, after a result from the bank, or after a second screening.</summary>
public sealed record DecisionRevision
{
    /// <summary>When the payment or the result arrived.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>What became known at this time.</summary>
    public required BankResult Result { get; init; }

    /// <summary>The fields that contradicted an earlier result and were not applied.</summary>
    public IReadOnlyList<string> Conflicts { get; init; } = [];

    /// <summary>The fields that another system's report added, such as card or device.</summary>
    public IReadOnlyList<string> AddedFields { get; init; } = [];

    /// <summary>Whether a degraded decision was screened again at this time, with the payment's history.</summary>
    public bool Rescreened { get; init; }

    /// <summary>The decision from this time on.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>Whether the checkout was to ask for 3-D Secure.</summary>
    public bool StepUp { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The probability, expected loss and threshold. Null if the decision was stored without it.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>The reasons, strongest first.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }
}

/// <summary>What the bank reported about a payment. A field is null if it was not reported.</summary>
public sealed record BankResult
{
    public static BankResult None { get; } = new();

    /// <summary>The 3-D Secure result: authenticated, attempted, failed or unavailable.</summary>
    public string? ThreeDsResult { get; init; }

    /// <summary>The result of the security code check: match, mismatch or unchecked.</summary>
    public string? CvcResult { get; init; }

    /// <summary>The result of the billing address check: match, partial, mismatch or unchecked.</summary>
    public string? AvsResult { get; init; }

    /// <summary>The payment provider's own rating: normal, elevated or highest.</summary>
    public string? ProviderRisk { get; init; }

    /// <summary>Why the bank declined the payment, such as stolen_card.</summary>
    public string? DeclineCode { get; init; }

    /// <summary>Whether the bank authorised the payment.</summary>
    public bool? Succeeded { get; init; }

    /// <summary>The order that the payment is for.</summary>
    public string? OrderId { get; init; }
}

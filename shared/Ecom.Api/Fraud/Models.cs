using System.Text.Json.Serialization;

namespace Ecom.Api.Fraud;

/// <summary>The served models and their quality.</summary>
public sealed record ModelsResponse
{
    public required ModelResponse? Champion { get; init; }

    public required ModelResponse? Challenger { get; init; }

    /// <summary>
    /// The decisions that the challenger would have made since it was assigned. Null if there is no challenger.
    /// </summary>
    public required ChallengeCounts? Challenge { get; init; }

    /// <summary>
    /// The model version in use on the responding replica, or null if that replica uses only rules. A new champion is
    /// loaded within two seconds.
    /// </summary>
    public required int? Serving { get; init; }

    /// <summary>
    /// The reason why only rules are used although there is a champion. Null if there is no fallback.
    /// </summary>
    public required string? Fallback { get; init; }

    /// <summary>The version of the current cost policy.</summary>
    public required string Policy { get; init; }

    /// <summary>The cost policy, including the minimum gain that keeps reviews within the team's budget.</summary>
    public required CostPolicy Costs { get; init; }

    /// <summary>The model's quality measured against labels, newest week first.</summary>
    public required IReadOnlyList<ModelOutcomes> Outcomes { get; init; }

    /// <summary>The audit log of model changes, newest first.</summary>
    public required IReadOnlyList<ModelChange> Changes { get; init; }
}

/// <summary>A model version that is the champion or the challenger.</summary>
public sealed record ModelResponse
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The name of the training algorithm.</summary>
    public required string Trainer { get; init; }

    /// <summary>The time at which it took this role.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>The time of the first payment in the training data, or null if the model cannot be loaded.</summary>
    public required DateTimeOffset? LearntFrom { get; init; }

    /// <summary>The time of the last payment in its training data.</summary>
    public required DateTimeOffset? LearntTo { get; init; }

    /// <summary>The number of payments in its training data.</summary>
    public required long? Payments { get; init; }

    /// <summary>The number of frauds in its training data.</summary>
    public required long? Frauds { get; init; }

    public required DateTimeOffset? SuspendedAt { get; init; }

    public required string? SuspendedBecause { get; init; }

    public required string? SuspendedBy { get; init; }

    /// <summary>
    /// The time at which an analyst resumed the model, after which it is not suspended automatically. Null if none did.
    /// </summary>
    public required DateTimeOffset? TrustedAt { get; init; }

    /// <summary>How recent payments differ from the training data. Null until the first check.</summary>
    public required ModelDrift? Drift { get; init; }
}

/// <summary>The decisions that a challenger would have made, over at most the last 30 days.</summary>
public sealed record ChallengeCounts
{
    /// <summary>The number of payments that it scored.</summary>
    [JsonPropertyName("asked")]
    public required long Payments { get; init; }

    /// <summary>The number of payments that it would have sent to review.</summary>
    public required long Review { get; init; }

    /// <summary>The number of payments that it would have blocked.</summary>
    public required long Block { get; init; }

    /// <summary>The number of payments on which the champion decided differently or was not used.</summary>
    public required long Differing { get; init; }

    /// <summary>The number of known frauds that it would have sent to review or blocked.</summary>
    public required long Caught { get; init; }

    /// <summary>The number of known genuine payments that it would have sent to review or blocked.</summary>
    public required long Insulted { get; init; }

    /// <summary>The number of known frauds that it would have allowed.</summary>
    public required long Missed { get; init; }
}

/// <summary>How the latest payments differ from the last payments in a model version's training data.</summary>
/// <remarks>The measures are population stability indices.</remarks>
public sealed record ModelDrift
{
    /// <summary>The number of payments compared.</summary>
    public required int Payments { get; init; }

    /// <summary>The population stability index of the scores.</summary>
    public required double Score { get; init; }

    /// <summary>The index that is expected by chance for a sample of this size.</summary>
    public required double Chance { get; init; }

    /// <summary>The index from which the alarm is raised. Null while there are too few payments.</summary>
    public double? Threshold { get; init; }

    /// <summary>The features that changed most, with their indices, largest first.</summary>
    public required IReadOnlyList<FeatureDrift> Features { get; init; }

    public required DateTimeOffset MeasuredAt { get; init; }

    /// <summary>
    /// Inputs that have gone missing. Empty if the scores are elevated even with typical values in their place, so
    /// that attackers cannot suspend the model by withholding an input.
    /// </summary>
    public IReadOnlyList<string> BrokenInputs { get; init; } = [];

    /// <summary>A description of a large shift in the scores, or null if there is none.</summary>
    public string? Alarm { get; init; }
}

/// <summary>The drift of one feature.</summary>
/// <param name="Name">The feature name.</param>
/// <param name="Index">The population stability index.</param>
public sealed record FeatureDrift(string Name, double Index);

/// <summary>The quality of a model version's scores over one week of payments.</summary>
public sealed record ModelOutcomes
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    public required DateTimeOffset From { get; init; }

    public required DateTimeOffset To { get; init; }

    /// <summary>The quality metrics by name.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>The number of labelled payments that the metrics are based on.</summary>
    public required int Payments { get; init; }
}

/// <summary>An entry in the audit log of model versions.</summary>
public sealed record ModelChange
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>promoted, challenging, suspended or resumed.</summary>
    public required string Change { get; init; }

    public required string? Reason { get; init; }

    public required string MadeBy { get; init; }

    public required DateTimeOffset MadeAt { get; init; }
}

/// <summary>Turns a calibrated probability into the decision with the lowest expected cost.</summary>
/// <remarks>
/// Follows C. Elkan, "The Foundations of Cost-Sensitive Learning", IJCAI 2001, with amount-dependent costs. Allowing a
/// fraud of amount a costs L = share · a + fee. Blocking a genuine payment costs I = share · a + insult cost. A review
/// has a fixed cost, misses a share of the frauds, and delays genuine customers. It must also gain more than the review
/// price, which is the gain of the last review that fits the daily budget, so the budget goes to the highest gains
/// rather than the first arrivals. Amounts are in minor units of the base currency.
/// </remarks>
public sealed record CostPolicy
{
    /// <summary>The share of the amount that is lost when a fraud is allowed: 1 is all of it.</summary>
    public required double LossShare { get; init; }

    /// <summary>The fee for a chargeback, in minor units of the base currency.</summary>
    public required long DisputeFee { get; init; }

    /// <summary>The share of the amount that is lost when a genuine payment is blocked.</summary>
    public required double InsultShare { get; init; }

    /// <summary>The fixed cost of blocking a genuine payment, in minor units of the base currency.</summary>
    public required long InsultCost { get; init; }

    /// <summary>The cost of a manual review, in minor units of the base currency.</summary>
    public required long ReviewCost { get; init; }

    /// <summary>The share of frauds, from 0 to 1, that a manual review detects.</summary>
    public required double ReviewCatches { get; init; }

    /// <summary>The cost of delaying a genuine payment, as a share of the cost of blocking it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double DelayShare { get; init; }

    /// <summary>
    /// The minimum expected gain of a review, in minor units of the base currency. It is 0 while the budget is not
    /// exhausted.
    /// </summary>
    public required double ReviewPrice { get; init; }

    /// <summary>The share of a fraud's cost that stays with the shop after 3-D Secure.</summary>
    public double AuthenticatedLossShare { get; init; } = 1;

    /// <summary>The share of genuine customers, from 0 to 1, who give up when asked for 3-D Secure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double StepUpAbandonment { get; init; }

    /// <summary>The number of frauds that a model must have been trained on to block a payment.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int MinFraudsToBlock { get; init; }
}

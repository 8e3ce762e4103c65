using System.Text.Json.Serialization;
using Ecom.Contracts.Fraud;

namespace Ecom.Api.Fraud;

/// <summary>The results that a rule version would have had on past payments.</summary>
public sealed record BacktestResponse
{
    /// <summary>The rule's code.</summary>
    public required string Code { get; init; }

    /// <summary>The version of the rule.</summary>
    public required int Version { get; init; }

    /// <summary>The start of the tested period, inclusive.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>The end of the tested period, exclusive.</summary>
    public required DateTimeOffset To { get; init; }

    /// <summary>The cut-off time for the labels that count as known then.</summary>
    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>False if the period has more payments than one back-test reads.</summary>
    public required bool Complete { get; init; }

    /// <summary>A warning about missing labels, or null if every matched payment is labelled.</summary>
    public required string? Note { get; init; }

    public required BacktestResult Result { get; init; }
}

/// <summary>The results that a rule version would have had on past payments.</summary>
public sealed record BacktestResult
{
    /// <summary>The number of payments in the period.</summary>
    public required long Payments { get; init; }

    /// <summary>The number of payments that the condition matches.</summary>
    public required long Held { get; init; }

    /// <summary>The total amount of the matched payments, in minor units of the base currency.</summary>
    public required long HeldAmount { get; init; }

    /// <summary>The counts based on the labels that had arrived by <c>knownAt</c>.</summary>
    public required LabelCounts KnownThen { get; init; }

    /// <summary>The counts based on the current labels.</summary>
    public required LabelCounts KnownNow { get; init; }

    /// <summary>The decisions that would have been different if this version had been active.</summary>
    public required IReadOnlyList<DecisionChange> Changes { get; init; }

    /// <summary>The number of payments whose rule set was not stored. They are not included in the changes.</summary>
    public required long WithoutRules { get; init; }

    /// <summary>
    /// The rule's features that did not exist yet when some payments were assessed, with the number of those payments.
    /// Conditions on such a feature never match them.
    /// </summary>
    public IReadOnlyDictionary<string, long> NotStored { get; init; } = new Dictionary<string, long>();

    /// <summary>The first payments that match or whose decision would have changed.</summary>
    public required IReadOnlyList<BacktestSample> Samples { get; init; }

    /// <summary>Whether the run ended early, at the limit on payments or on the memory of counters.</summary>
    [JsonIgnore]
    public bool IsPartial { get; init; }
}

/// <summary>The payments whose decision would have changed from one value to another.</summary>
public sealed record DecisionChange
{
    /// <summary>The decision that was made.</summary>
    public required FraudDecision From { get; init; }

    /// <summary>The decision with this rule.</summary>
    public required FraudDecision To { get; init; }

    /// <summary>The number of payments.</summary>
    public long Payments { get; init; }

    /// <summary>The number of these payments that are now labelled as fraud.</summary>
    public long Frauds { get; init; }

    /// <summary>The number of these payments that are now labelled as genuine.</summary>
    public long Genuine { get; init; }

    /// <summary>The number of these payments that have no label yet.</summary>
    public long Unlabelled { get; init; }

    /// <summary>The total amount, in minor units of the base currency.</summary>
    public long Amount { get; init; }
}

/// <summary>Counts of payments by label in a back-test.</summary>
public sealed record LabelCounts
{
    /// <summary>The number of payments labelled as fraud, whether matched or not.</summary>
    public long Frauds { get; init; }

    /// <summary>The number of frauds that the condition matches.</summary>
    public long Caught { get; init; }

    /// <summary>
    /// The number of matched payments that are labelled as genuine. See also <see cref="Unlabelled"/>.
    /// </summary>
    public long FalsePositives { get; init; }

    /// <summary>The number of matched payments that have no label yet. Each may be a false positive.</summary>
    public long Unlabelled { get; init; }
}

/// <summary>An example payment from a back-test.</summary>
public sealed record BacktestSample
{
    public required string PaymentId { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>Whether the condition matches the payment.</summary>
    public required bool Held { get; init; }

    /// <summary>The decision that was made.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>The decision that would have been made, or null if the rule set of that time was not stored.</summary>
    public required FraudDecision? WouldBe { get; init; }

    /// <summary>Whether it is known to be fraud today. Null if it has no label.</summary>
    public required bool? FraudNow { get; init; }
}

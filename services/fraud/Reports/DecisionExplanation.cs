using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Reports;

/// <summary>Why a payment was allowed, held or blocked, in words.</summary>
internal sealed record DecisionExplanation
{
    /// <summary>The payment and its outcome.</summary>
    public required DecisionSummary Payment { get; init; }

    /// <summary>The stored decision.</summary>
    public required DecisionResponse Decision { get; init; }

    /// <summary>The reasons, in the order of the decision.</summary>
    public required IReadOnlyList<WeightedReason> Reasons { get; init; }

    /// <summary>What was known at the time. Missing values are left out.</summary>
    public required IReadOnlyList<FeatureSentence> Features { get; init; }

    /// <summary>The ring that the customer is in now, or null if there is none.</summary>
    public required Guid? RingId { get; init; }
}

/// <summary>A reason for a decision, with its strength.</summary>
internal sealed record WeightedReason
{
    /// <summary>The code of a rule, or "model:" followed by a feature.</summary>
    public required string Code { get; init; }

    /// <summary>The reason as a sentence.</summary>
    public required string Text { get; init; }

    /// <summary>The rule's weight at the time. Null if there is a contribution, or if the rule is lost.</summary>
    public required double? Weight { get; init; }

    /// <summary>What a graded rule or a model's feature adds to the log-odds of fraud. Trust is negative.</summary>
    public required double? Contribution { get; init; }
}

/// <summary>The value of a feature in words.</summary>
internal sealed record FeatureSentence
{
    /// <summary>The name that rules use for the feature.</summary>
    public required string Name { get; init; }

    /// <summary>What the feature describes, such as payment, customer, card or device.</summary>
    public required string Subject { get; init; }

    /// <summary>The value, in the unit of the feature.</summary>
    public required double Value { get; init; }

    /// <summary>The value as a sentence.</summary>
    public required string Text { get; init; }
}

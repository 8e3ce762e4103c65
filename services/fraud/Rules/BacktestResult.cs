using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Rules;

/// <summary>What a version of a rule would have done.</summary>
internal sealed record BacktestResult
{
    /// <summary>Payments of the time.</summary>
    public required long Payments { get; init; }

    /// <summary>Payments that its condition holds for.</summary>
    public required long Held { get; init; }

    /// <summary>Their amounts, minor units of the base currency.</summary>
    public required long HeldAmount { get; init; }

    /// <summary>By the labels that had arrived by <c>knownAt</c>.</summary>
    public required LabelCounts KnownThen { get; init; }

    /// <summary>By the labels that have arrived by now.</summary>
    public required LabelCounts KnownNow { get; init; }

    /// <summary>Decisions that would have been others, had this version been in force.</summary>
    public required IReadOnlyList<DecisionChange> Changes { get; init; }

    /// <summary>Payments whose rules of that time were not kept: they have no part in the changes.</summary>
    public required long WithoutRules { get; init; }

    /// <summary>
    /// Features of the rule that didn't exist yet when some payments were decided, with the number of those payments.
    /// No condition on such a feature holds for them.
    /// </summary>
    public IReadOnlyDictionary<string, long> NotStored { get; init; } = new Dictionary<string, long>();

    /// <summary>The first payments that it holds for or that would have been decided otherwise.</summary>
    public required IReadOnlyList<BacktestSample> Samples { get; init; }
}

/// <summary>Payments whose decision would have been another.</summary>
internal sealed record DecisionChange
{
    /// <summary>The decision that was made.</summary>
    public required FraudDecision From { get; init; }

    /// <summary>The decision with this rule.</summary>
    public required FraudDecision To { get; init; }

    /// <summary>The number of payments.</summary>
    public long Payments { get; init; }

    /// <summary>Of those, known fraud by now.</summary>
    public long Frauds { get; init; }

    /// <summary>Of those, known as genuine by now.</summary>
    public long Genuine { get; init; }

    /// <summary>Of those, nothing is known yet.</summary>
    public long Unlabelled { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public long Amount { get; init; }

    public DecisionChange With(PastPayment payment) => this with
    {
        Payments = Payments + 1,
        Frauds = Frauds + (payment.FraudNow == true ? 1 : 0),
        Genuine = Genuine + (payment.FraudNow == false ? 1 : 0),
        Unlabelled = Unlabelled + (payment.FraudNow is null ? 1 : 0),
        Amount = Amount + payment.BaseAmount,
    };
}

/// <summary>What labels say.</summary>
internal sealed record LabelCounts
{
    /// <summary>Payments labelled as fraud, held or not.</summary>
    public long Frauds { get; init; }

    /// <summary>Frauds that the condition holds for.</summary>
    public long Caught { get; init; }

    /// <summary>Payments that it holds for and that are labelled as genuine; see <see cref="Unlabelled"/>.</summary>
    public long FalsePositives { get; init; }

    /// <summary>Payments that it holds for and of which nothing is known yet: each may be a false positive.</summary>
    public long Unlabelled { get; init; }

    public LabelCounts With(bool? fraud, bool holds) => this with
    {
        Frauds = Frauds + (fraud == true ? 1 : 0),
        Caught = Caught + (fraud == true && holds ? 1 : 0),
        FalsePositives = FalsePositives + (fraud == false && holds ? 1 : 0),
        Unlabelled = Unlabelled + (fraud is null && holds ? 1 : 0),
    };
}

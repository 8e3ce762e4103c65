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

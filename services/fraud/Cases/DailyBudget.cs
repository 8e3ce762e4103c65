namespace Ecom.Fraud.Cases;

/// <summary>Today's review budget, and how far it reaches when cases are ranked by expected loss.</summary>
internal sealed record DailyBudget
{
    /// <summary>The number of cases that the team can review in a day.</summary>
    public required int ReviewsPerDay { get; init; }

    /// <summary>The number of cases that were closed today, in the shop's time zone.</summary>
    public required long Used { get; init; }

    /// <summary>The number of waiting cases that fit into the rest of the budget.</summary>
    public required long Within { get; init; }

    /// <summary>The expected loss of those cases, in minor units of the base currency.</summary>
    public required long WithinExpectedLoss { get; init; }

    /// <summary>The number of waiting cases beyond the budget. They stay in the queue.</summary>
    public required long Beyond { get; init; }

    /// <summary>The expected loss of the cases beyond the budget, in minor units of the base currency.</summary>
    public required long BeyondExpectedLoss { get; init; }

    /// <summary>
    /// What a review must be expected to save before a payment of low risk is held, in minor units of the base
    /// currency. It is 0 while the budget suffices.
    /// </summary>
    public double MinReviewGain { get; init; }
}

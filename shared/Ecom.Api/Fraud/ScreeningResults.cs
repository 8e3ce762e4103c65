namespace Ecom.Api.Fraud;

/// <summary>The decisions of a period, and what the payments turned out to be.</summary>
public sealed record ScreeningResults
{
    /// <summary>The results of the whole period.</summary>
    public required PeriodResult Total { get; init; }

    /// <summary>The results of each day that has payments, oldest first.</summary>
    public required IReadOnlyList<DayResult> Days { get; init; }

    /// <summary>The results of each rule that matched. A payment counts for all of its rules.</summary>
    public required IReadOnlyList<RuleResult> Rules { get; init; }
}

/// <summary>Numbers of payments, and amounts in minor units of the base currency.</summary>
public abstract record ResultCounts
{
    /// <summary>The number of payments.</summary>
    public required long Payments { get; init; }

    /// <summary>The payments that were held for review.</summary>
    public required long Held { get; init; }

    /// <summary>The payments that were blocked.</summary>
    public required long Blocked { get; init; }

    /// <summary>The held or blocked payments that are labelled as fraud.</summary>
    public required long FraudStopped { get; init; }

    /// <summary>Their sum, with every attempt. For the money saved, read /v1/results/stopped.</summary>
    public required long FraudStoppedAmount { get; init; }

    /// <summary>The held or blocked payments that are labelled as genuine.</summary>
    public required long GenuineStopped { get; init; }

    /// <summary>The amount of the stopped genuine payments.</summary>
    public required long GenuineStoppedAmount { get; init; }

    /// <summary>The allowed payments that are labelled as fraud.</summary>
    public required long FraudMissed { get; init; }

    /// <summary>The amount of the missed fraud.</summary>
    public required long FraudMissedAmount { get; init; }

    /// <summary>The payments for which the checkout was asked for 3-D Secure.</summary>
    public required long SteppedUp { get; init; }

    /// <summary>The step-ups in which the customer was authenticated.</summary>
    public required long StepUpsCompleted { get; init; }

    /// <summary>The step-ups in which authentication failed, or that were declined without it.</summary>
    public required long StepUpsFailed { get; init; }

    /// <summary>The step-ups that went on without authentication.</summary>
    public required long StepUpsSkipped { get; init; }

    /// <summary>The step-ups that have no result after an hour.</summary>
    public required long StepUpsAbandoned { get; init; }
}

/// <summary>The results of all payments of the period.</summary>
public sealed record PeriodResult : ResultCounts;

/// <summary>The results of the payments of one day.</summary>
public sealed record DayResult : ResultCounts
{
    /// <summary>The day in the shop's time zone.</summary>
    public required DateOnly Day { get; init; }
}

/// <summary>The results of the payments that a rule matched.</summary>
public sealed record RuleResult : ResultCounts
{
    /// <summary>The code of the rule, or "model:" for the payments that the model flagged.</summary>
    public required string Code { get; init; }
}

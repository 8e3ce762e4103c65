using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>A decision as it stood at first, or after a result from the bank.</summary>
internal sealed record DecisionRevision
{
    /// <summary>When the payment or the result arrived.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>What became known at this time.</summary>
    public required BankResult Result { get; init; }

    /// <summary>The fields that contradicted an earlier result and were not applied.</summary>
    public IReadOnlyList<string> Conflicts { get; init; } = [];

    /// <summary>The fields that another system's report added, such as card or device.</summary>
    public IReadOnlyList<string> AddedFields { get; init; } = [];

    /// <summary>The decision from this time on.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>Whether the checkout was to ask for 3-D Secure.</summary>
    public bool StepUp { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The probability, expected loss and threshold. Null in decisions from earlier releases.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>The reasons, strongest first.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }

    public static DecisionRevision From(Decision decision, BankResult result, DateTimeOffset at) => new()
    {
        At = at,
        Result = result,
        Decision = decision.Action,
        StepUp = decision.StepUp,
        Score = decision.Score,
        Risk = decision.Risk,
        Reasons = decision.Reasons,
    };
}

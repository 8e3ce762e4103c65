using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Rules;

/// <summary>What the rules alone say about a payment.</summary>
internal sealed record RuleEvaluation
{
    public required FraudDecision Decision { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The matching rules, strongest first and trust last.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }

    /// <summary>The action that takes precedence among the matching rules.</summary>
    public required RuleAction Action { get; init; }

    /// <summary>The sum of the points that count, in log-odds.</summary>
    public required double Points { get; init; }

    /// <summary>The estimated probability of fraud.</summary>
    public required double Probability { get; init; }

    /// <summary>The probability at which the score holds the payment.</summary>
    public required double Threshold { get; init; }
}

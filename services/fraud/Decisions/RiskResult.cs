using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>The result of evaluating a payment with the rules, or with the rules and the model.</summary>
/// <param name="Decision">The action to take.</param>
/// <param name="Score">The risk score, from 0 to 1.</param>
/// <param name="Reasons">The matching rules, strongest first and then by code.</param>
internal sealed record RiskResult(FraudDecision Decision, double Score, IReadOnlyList<FraudReason> Reasons)
{
    /// <summary>Whether an allow rule matched, which overrides everything else.</summary>
    public bool IsCleared { get; init; }

    /// <summary>The probability, expected loss and threshold. Null until the costs have been applied.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>Whether to ask for 3-D Secure. The decision then applies if that is not possible.</summary>
    public bool StepUp { get; init; }

    /// <summary>Whether the payment is stepped up, held or blocked.</summary>
    public bool IsStopped => StepUp || Decision != FraudDecision.Allow;

    /// <summary>Returns the result for a payment that has been taken. Only its order can still be held.</summary>
    public RiskResult WithoutBlock() =>
        Decision == FraudDecision.Block ? this with { Decision = FraudDecision.Review } : this;
}

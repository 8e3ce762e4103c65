using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Reports;

/// <summary>A payment, the decision on it, and what it turned out to be.</summary>
internal sealed record DecisionSummary
{
    /// <summary>The shop's id of the payment.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The order that the payment is for.</summary>
    public required string? OrderId { get; init; }

    /// <summary>The customer, or null for a guest.</summary>
    public required string? CustomerId { get; init; }

    /// <summary>The amount in minor units of its currency.</summary>
    public required long Amount { get; init; }

    /// <summary>The ISO 4217 code of the payment's currency.</summary>
    public required string Currency { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long BaseAmount { get; init; }

    /// <summary>Whether the payment was allowed, held for review or blocked.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>
    /// What became of the request for 3-D Secure: pending, abandoned (no result after an hour), completed, failed or
    /// skipped (charged without authentication). Null if it was not requested.
    /// </summary>
    public required string? StepUpState { get; init; }

    /// <summary>The risk in a word: low, elevated or high.</summary>
    public string RiskLevel => Decisions.RiskLevel.From(Probability ?? Score, Decision);

    /// <summary>Whether the probability was fitted to the shop's own frauds. If not, show the level.</summary>
    public bool Calibrated { get; init; }

    /// <summary>The probability of fraud, from 0 to 1. Null in decisions from earlier releases.</summary>
    public required double? Probability { get; init; }

    /// <summary>The expected loss in minor units of the base currency, or null if there is no probability.</summary>
    public required long? ExpectedLoss { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>The strongest reason, or null if there is none.</summary>
    public required string? Reason { get; init; }

    /// <summary>The time of the payment.</summary>
    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>Whether the bank accepted the payment. Null if the shop has not reported it.</summary>
    public required bool? Succeeded { get; init; }

    /// <summary>Whether the payment is labelled as fraud. Null if it has no label.</summary>
    public required bool? Fraud { get; init; }

    /// <summary>The case that contains the payment, or null if there is none.</summary>
    public required Guid? CaseId { get; init; }
}

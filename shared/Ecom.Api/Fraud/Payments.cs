using System.ComponentModel.DataAnnotations;
using Ecom.Contracts.Fraud;

namespace Ecom.Api.Fraud;

/// <summary>A payment, the decision on it, and what it turned out to be.</summary>
public sealed record DecisionSummary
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
    public string RiskLevel => Api.Fraud.RiskLevel.From(Probability ?? Score, Decision);

    /// <summary>Whether the probability was fitted to the shop's own frauds. If not, show the level.</summary>
    public bool Calibrated { get; init; }

    /// <summary>The probability of fraud, from 0 to 1. Null if the decision was stored without it.</summary>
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

/// <summary>Puts a risk into a word, which claims no more than points that nobody has calibrated can support.</summary>
public static class RiskLevel
{
    private const double HighFrom = 0.5;
    private const double ElevatedFrom = 0.05;

    /// <summary>Returns low, elevated or high. A held payment is never low, and a blocked one is high.</summary>
    public static string From(double probability, FraudDecision decision) =>
        decision == FraudDecision.Block || probability >= HighFrom ? "high"
        : decision == FraudDecision.Review || probability >= ElevatedFrom ? "elevated"
        : "low";
}

/// <summary>Why a payment was allowed, held or blocked, in words.</summary>
public sealed record DecisionExplanation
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
public sealed record WeightedReason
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
public sealed record FeatureSentence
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

/// <summary>A value to search for.</summary>
/// <example>{"entity": "email", "value": "ann@example.com"}</example>
public sealed record IdentifierRequest
{
    /// <summary>One of card, email, phone and shipping_address.</summary>
    [Required]
    public string? Entity { get; init; }

    /// <summary>The complete value. For a card, send its number or fingerprint, as your checkout does.</summary>
    [Required]
    public string? Value { get; init; }
}

/// <summary>A value in the form in which payments store it.</summary>
/// <param name="Identifier">The keyed hashes of its exact and normalised forms, separated by a comma.</param>
public sealed record HashedIdentifier(string Identifier);

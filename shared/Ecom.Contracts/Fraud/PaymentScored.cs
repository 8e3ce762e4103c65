namespace Ecom.Contracts.Fraud;

/// <summary>A payment was scored. Published by fraud, once per payment.</summary>
public sealed record PaymentScored
{
    /// <summary>Payment id.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The action to take on the payment.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>The risk score, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>Reasons, strongest first; empty for an unsuspicious payment.</summary>
    public required IReadOnlyList<FraudReason> Reasons { get; init; }

    /// <summary>The version of the rules used for the decision.</summary>
    public required string DecidedBy { get; init; }

    /// <summary>When the payment was scored, in UTC.</summary>
    public required DateTimeOffset ScoredAt { get; init; }

    /// <summary>The version of the model used together with the rules; null if only rules were used.</summary>
    public int? ModelVersion { get; init; }

    /// <summary>Why only rules were used although a model exists; null if there was no fallback.</summary>
    public string? Fallback { get; init; }

    /// <summary>The payment's probability of fraud and expected loss; null if it was not recorded.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>
    /// Whether the checkout was asked for 3-D Secure. The decision then applies if it cannot authenticate the customer.
    /// </summary>
    public bool StepUp { get; init; }
}

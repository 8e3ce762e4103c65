namespace Ecom.Contracts.Fraud;

/// <summary>One reason for the decision on a payment.</summary>
public sealed record FraudReason
{
    /// <summary>
    /// A stable code: either a rule's code, such as "card_velocity_1h", or "model:" followed by a feature that the
    /// model's score is based on.
    /// </summary>
    public required string Code { get; init; }

    /// <summary>A human-readable sentence.</summary>
    public required string Text { get; init; }

    /// <summary>The observed value.</summary>
    public required double Value { get; init; }

    /// <summary>The threshold that the value crossed or, for a model's reason, the typical value.</summary>
    public required double Threshold { get; init; }

    /// <summary>The feature's contribution to the log-odds of fraud; null for a rule.</summary>
    public double? Contribution { get; init; }
}

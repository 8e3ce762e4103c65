namespace Ecom.Training.Data;

/// <summary>
/// A line of the fraud service's payment history: either the header, which comes first, or a payment.
/// </summary>
internal sealed record PaymentLine
{
    /// <summary>In the header, the feature names in the order of the values.</summary>
    public IReadOnlyList<string>? Names { get; init; }

    /// <summary>In the header, the names of the features that do not depend on labels.</summary>
    public IReadOnlyList<string>? Unlabelled { get; init; }

    /// <summary>In the header, the number of days after which an unlabelled payment counts as genuine.</summary>
    public double LabelMaturityDays { get; init; }

    /// <summary>When the payment was attempted.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The feature vector that the decision was based on. Null elements are missing values.</summary>
    public double?[]? Values { get; init; }

    /// <summary>The score that the rules gave it at the time.</summary>
    public double Score { get; init; }

    /// <summary>Identifies the card or customer. The number is only meaningful within one response.</summary>
    public int Card { get; init; }

    /// <summary>
    /// Whether the payment was blocked. It then cannot be disputed, so its outcome is unknown without a label.
    /// </summary>
    public bool Refused { get; init; }

    /// <summary>The labels from disputes or reviewers, oldest first.</summary>
    public IReadOnlyList<PaymentLabel> Labels { get; init; } = [];
}

/// <summary>A label for a payment.</summary>
/// <param name="At">When the label became known.</param>
/// <param name="Fraud">True for fraud, false for genuine.</param>
internal readonly record struct PaymentLabel(DateTimeOffset At, bool Fraud);

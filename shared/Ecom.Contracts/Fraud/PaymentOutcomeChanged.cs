namespace Ecom.Contracts.Fraud;

/// <summary>
/// A payment was suspected, disputed or confirmed as fraud, or that was reversed. The message contains the complete
/// outcome. Published by fraud.
/// </summary>
public sealed record PaymentOutcomeChanged
{
    /// <summary>The payment's id.</summary>
    public required string PaymentId { get; init; }

    /// <summary>Increases with each change of this payment's outcome. The highest version wins.</summary>
    public required long Version { get; init; }

    /// <summary>The order that the payment was for; null if unknown.</summary>
    public string? OrderId { get; init; }

    /// <summary>The customer who paid; null for a guest.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Whether a chargeback or an analyst confirmed the payment as fraud.</summary>
    public required bool IsFraud { get; init; }

    /// <summary>Whether screening held or blocked a customer's payment, and it has no label yet.</summary>
    public bool IsSuspected { get; init; }

    /// <summary>The amount of an open or lost dispute of any category; null if there is none.</summary>
    public Money? Disputed { get; init; }

    /// <summary>When the outcome changed, in UTC.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>True if the change comes from a history import. It triggers no notifications.</summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key, which is the payment id.</summary>
    public required string PartitionKey { get; init; }
}

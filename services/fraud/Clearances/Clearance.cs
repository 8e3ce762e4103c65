namespace Ecom.Fraud.Clearances;

/// <summary>The reasons that do not count for a customer and card, because the team found them genuine.</summary>
internal sealed record Clearance
{
    public required Guid ClearanceId { get; init; }

    /// <summary>
    /// One of active, expired, revoked, reopened (its case was reopened) and fraud (a payment of the customer or card
    /// was labelled as fraud).
    /// </summary>
    public required string State { get; init; }

    /// <summary>The customer, or null for a guest.</summary>
    public required string? CustomerId { get; init; }

    /// <summary>The keyed hash of the card, or null if the clearance is for payments without a card.</summary>
    public required string? CardHash { get; init; }

    /// <summary>The latest of the payments that were found genuine.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The case of that payment.</summary>
    public required Guid? CaseId { get; init; }

    /// <summary>The codes of the cleared rules, and "model:" for the model.</summary>
    public required string[] Reasons { get; init; }

    /// <summary>The largest payment that is covered, in minor units of the base currency.</summary>
    public required long MaxAmount { get; init; }

    /// <summary>The person or key that closed the alert or case.</summary>
    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required DateTimeOffset ExpiresAt { get; init; }

    /// <summary>The time at which the clearance ended early, or null if it did not.</summary>
    public required DateTimeOffset? EndedAt { get; init; }
}

/// <summary>The filter for listing clearances. Null properties are ignored.</summary>
internal sealed record ClearanceFilter(
    bool? Active = null,
    string? Customer = null,
    Guid? CaseId = null,
    string? Identifier = null,
    string[]? Payments = null);

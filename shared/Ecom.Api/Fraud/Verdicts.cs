using System.Text.Json.Serialization;

namespace Ecom.Api.Fraud;

/// <summary>A value from a case's payments that can be added to a block list.</summary>
public sealed record BlockSuggestion
{
    /// <summary>One of card, email, phone, device and shipping_address.</summary>
    public required string Entity { get; init; }

    /// <summary>The device id, or the keyed hash of any other value.</summary>
    public required string Value { get; init; }

    /// <summary>The first digits of a card, the domain of an e-mail address or the country of an address.</summary>
    public required string? Hint { get; init; }

    /// <summary>One of the case's payments with the value.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The number of the case's payments with the value.</summary>
    public required int Payments { get; init; }

    /// <summary>The number of other payments with the value that may be genuine, counted up to 100.</summary>
    public required int OtherPayments { get; init; }

    /// <summary>
    /// Why a block could hit a genuine customer: account_owner (the account used the value before the fraud), shared
    /// (other customers use it), cardholder (the bank confirmed the address) or surge (its payments only resemble an
    /// attack on the whole shop). Null if nothing suggests that.
    /// </summary>
    public required string? Warning { get; init; }

    /// <summary>The block list that already has the value, or null if there is none.</summary>
    public required string? List { get; init; }

    /// <summary>Whether the value has no warning and is not blocked yet.</summary>
    public bool Recommended => Warning is null && List is null;
}

/// <summary>A request to block values of a confirmed case.</summary>
/// <example>{"values": ["device-1"]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record BlockRequest
{
    /// <summary>The suggested values to block. By default, all recommended ones are blocked.</summary>
    public IReadOnlyList<string>? Values { get; init; }

    /// <summary>The time at which the entries expire, or null if they never do.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }
}

/// <summary>The reasons that do not count for a customer and card, because the team found them genuine.</summary>
public sealed record Clearance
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

/// <summary>The newest state of a dispute, an early fraud warning or a refund for fraud.</summary>
public sealed record Dispute
{
    /// <summary>The position of its label.</summary>
    public long Position { get; init; }

    /// <summary>The disputed payment.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The sender's id of the dispute, or null if it sent none.</summary>
    public required string? DisputeId { get; init; }

    /// <summary>Either fraud or other.</summary>
    public required string Category { get; init; }

    /// <summary>One of warning, inquiry, open, won, lost, closed and refunded.</summary>
    public required string Status { get; init; }

    /// <summary>The reason as it was sent.</summary>
    public required string? Reason { get; init; }

    /// <summary>When this state became known.</summary>
    public required DateTimeOffset KnownAt { get; init; }

    /// <summary>Whether it says that the payment is fraud, and has not been won or closed.</summary>
    public bool ClaimsFraud => Category == "fraud" && Status is not ("won" or "closed");
}

/// <summary>The disputes of a payment, alert or case.</summary>
/// <param name="Items">The disputes, oldest first.</param>
public sealed record DisputeList(IReadOnlyList<Dispute> Items);

/// <summary>What is kept of an erased person's confirmed frauds.</summary>
/// <param name="HoldId">The hold.</param>
/// <param name="Reason">Why the data is kept.</param>
/// <param name="CreatedAt">When the person was erased.</param>
/// <param name="Until">When the hold is deleted.</param>
/// <param name="Identifiers">What is kept as keyed hashes: card, device, email, id or phone.</param>
/// <param name="Payments">The fraudulent payments, oldest first.</param>
public sealed record LegalHoldRecord(
    Guid HoldId,
    string Reason,
    DateTimeOffset CreatedAt,
    DateTimeOffset Until,
    IReadOnlyList<string> Identifiers,
    IReadOnlyList<HeldPayment> Payments);

/// <summary>A fraudulent payment under legal hold.</summary>
public sealed record HeldPayment
{
    public required string PaymentId { get; init; }

    public string? OrderId { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long BaseAmount { get; init; }

    /// <summary>Allow, Review or Block.</summary>
    public required string Decision { get; init; }

    /// <summary>The codes of the decision's reasons.</summary>
    public required string[] Reasons { get; init; }

    /// <summary>What confirmed the fraud: dispute or analyst.</summary>
    public required string ConfirmedBy { get; init; }

    public required DateTimeOffset ConfirmedAt { get; init; }

    /// <summary>The number of the case that the payment was in, or null if there was none.</summary>
    public long? CaseNumber { get; init; }
}

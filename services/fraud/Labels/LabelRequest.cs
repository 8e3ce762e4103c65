using System.ComponentModel.DataAnnotations;
using Ecom.Shops;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Labels;

/// <summary>A fraud label for a payment, from a source other than a dispute.</summary>
/// <example>{"paymentId": "pay-1001", "fraud": true, "reason": "The cardholder reported the card stolen."}</example>
internal sealed record LabelRequest
{
    private const int MaxReasonLength = 500;

    /// <summary>A UUID that makes the request idempotent. By default a new one is generated.</summary>
    public Guid? LabelId { get; init; }

    /// <summary>Required. The payment id, 1–100 characters. The payment may arrive after the label.</summary>
    [Required]
    public string? PaymentId { get; init => field = CleanText.Clean(value); }

    /// <summary>Required. Whether the payment was fraudulent.</summary>
    [Required]
    public bool? Fraud { get; init; }

    /// <summary>Set it to true to call the payment genuine although a dispute says that it is fraud.</summary>
    public bool OverrideDispute { get; init; }

    /// <summary>The reason for the label, at most 500 characters.</summary>
    public string? Reason { get; init; }

    /// <summary>
    /// The time at which the label became known. It must not be in the future or before the payment. The default is the
    /// current time.
    /// </summary>
    public DateTimeOffset? KnownAt { get; init; }

    /// <summary>Returns the validation errors by field. Empty if the request is valid.</summary>
    public FieldErrors Validate(DateTimeOffset now) => FieldErrors.From(
    [
        ("paymentId", PaymentId is { Length: <= CleanText.MaxIdLength }
            ? null
            : $"Required: 1 to {CleanText.MaxIdLength} characters."),
        ("fraud", Fraud is null ? "Required: whether it was fraud." : null),
        ("reason", Reason is { Length: > MaxReasonLength } ? $"At most {MaxReasonLength} characters." : null),
        ("knownAt", KnownAt is { } at && (at > now.AddMinutes(5) || at.Year < 2000)
            ? "Must be in the year 2000 or later, and not in the future."
            : null),
    ]);

    /// <summary>Converts the request to a label. Call <see cref="Validate"/> first.</summary>
    public NewLabel ToLabel(DateTimeOffset now) =>
        new(LabelId ?? Guid.CreateVersion7(now), PaymentId!, Fraud!.Value, "analyst", Reason, KnownAt ?? now);
}

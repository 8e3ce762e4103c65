using Ecom.Console.Components;

namespace Ecom.Console.Fraud.Payments;

/// <summary>A payment, the decision on it, and what it turned out to be.</summary>
public sealed record Payment(
    string PaymentId,
    string? OrderId,
    string? CustomerId,
    long Amount,
    string Currency,
    long BaseAmount,
    string Decision,
    double Score,
    string? Reason,
    DateTimeOffset AttemptedAt,
    bool? Succeeded,
    bool? Fraud,
    Guid? CaseId)
{
    public string Status => Decision switch { "Block" => "Blocked", "Review" => "Held", _ => "Allowed" };

    public Tone Tone => Decision switch { "Block" => Tone.Bad, "Review" => Tone.Warning, _ => Tone.Good };

    public string? Outcome => Fraud switch { true => "Fraud", false => "Genuine", null => null };
}

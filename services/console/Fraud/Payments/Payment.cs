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
    Guid? CaseId,
    string? StepUpState = null,
    double? Probability = null,
    long? ExpectedLoss = null,
    string RiskLevel = "unknown",
    bool Calibrated = false)
{
    /// <summary>The level, with the probability if the shop's own frauds have calibrated it.</summary>
    public string Risk => Format.Words(RiskLevel) + (Calibrated ? $" ({Format.Percent(Probability, 1)})" : "");

    public bool IsSteppedUp => StepUpState is "pending" or "abandoned";

    /// <summary>Whether the bank declined a payment that would otherwise be held, so that no order waits.</summary>
    public bool IsDeclinedHold => Decision == "Review" && Succeeded == false;

    public string Status => IsDeclinedHold ? "Declined" : NameStatus(Decision, IsSteppedUp);

    public Tone Tone => IsDeclinedHold ? Tone.Neutral
        : IsSteppedUp ? Tone.Info
        : Decision switch { "Block" => Tone.Bad, "Review" => Tone.Warning, _ => Tone.Good };

    public string? Outcome => Fraud switch { true => "Fraud", false => "Genuine", null => null };

    public static string NameStatus(string decision, bool stepUp) =>
        stepUp ? "Stepped up" : decision switch { "Block" => "Blocked", "Review" => "Held", _ => "Allowed" };
}

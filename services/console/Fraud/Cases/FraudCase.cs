using Ecom.Console.Components;
using Ecom.Contracts;

namespace Ecom.Console.Fraud.Cases;

/// <summary>A group of alerts that an analyst decides together.</summary>
public sealed record FraudCase(
    Guid CaseId,
    long Position,
    string State,
    string? Outcome,
    string Severity,
    int Payments,
    Money? AmountAtRisk,
    string? Reason,
    int? RingCustomers,
    string? CustomerId,
    string? DeviceId,
    string? Assignee,
    string? LockedBy,
    DateTimeOffset? LockedUntil,
    DateTimeOffset? SnoozedUntil,
    DateTimeOffset? DueAt,
    Guid? MergedInto,
    string? Note,
    int Version,
    DateTimeOffset OpenedAt,
    DateTimeOffset? ClosedAt,
    string? ClosedBy,
    long ExpectedLoss,
    string? LinkedBy)
{
    /// <summary>The author of the changes that follow from a bank result.</summary>
    public const string Bank = "bank-result";

    /// <summary>The outcomes of cases and alerts, with their names.</summary>
    public static IReadOnlyList<(string Value, string Text)> Outcomes { get; } =
    [
        ("confirmed_fraud", "Fraud"), ("false_positive", "Genuine"), ("suspected", "Suspected fraud"),
        ("inconclusive", "Inconclusive"),
    ];

    public bool IsActive => State is "open" or "investigating";

    public long? Amount => AmountAtRisk?.BaseAmount;

    public string Title =>
        LinkedBy == "shop" ? "Surge of similar payments"
        : RingCustomers is { } size && Payments > 1 ? $"Ring of {size} customers"
        : LinkedBy is not null ? $"Same {NameIdentifier(LinkedBy)}"
        : CustomerId?.Split('-') is ["email" or "phone", { Length: 32 }] ? "Guest checkout"
        : CustomerId is not null ? $"Customer {CustomerId}"
        : DeviceId is not null ? $"Device {DeviceId}"
        : "Guest checkout";

    public string Status => SnoozedUntil is null ? NameOutcome(Outcome, ClosedBy) ?? Format.Words(State) : "Snoozed";

    public Tone SeverityTone => Severity switch
    {
        "Critical" => Tone.Bad,
        "High" => Tone.Warning,
        "Medium" => Tone.Info,
        _ => Tone.Neutral,
    };

    public static string NameIdentifier(string kind) => kind switch
    {
        "email" => "mailbox",
        "phone" => "phone number",
        "ip" => "IP address",
        "ipnetwork" => "network",
        "bin" or "card_bin" => "card range",
        _ when kind.Split('"') is [_, var name, _] => name,
        _ => kind.Replace('_', ' '),
    };

    public static string? NameOutcome(string? outcome, string? by = null) => (outcome, by) switch
    {
        ("false_positive", Bank) => "Released after bank checks",
        ("inconclusive", Bank) => "Declined by the bank",
        _ => Outcomes.FirstOrDefault(one => one.Value == outcome).Text,
    };
}

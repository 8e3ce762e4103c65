using Ecom.Api.Fraud;
using Ecom.Console.Components;
using Ecom.Contracts.Fraud;

namespace Ecom.Console.Fraud.Cases;

/// <summary>Names cases and their outcomes.</summary>
internal static class CaseText
{
    /// <summary>The author of the changes that follow from a bank result.</summary>
    public const string Bank = "bank-result";

    /// <summary>The outcomes of cases and alerts, with their names.</summary>
    public static IReadOnlyList<(string Value, string Text)> Outcomes { get; } =
    [
        ("confirmed_fraud", "Fraud"), ("false_positive", "Genuine"), ("suspected", "Suspected fraud"),
        ("inconclusive", "Inconclusive"),
    ];

    extension(Case shown)
    {
        public bool IsActive => shown.State is "open" or "investigating";

        public long? Amount => shown.AmountAtRisk?.BaseAmount;

        public string Title =>
            shown.LinkedBy == "shop" ? "Surge of similar payments"
            : shown.RingCustomers is { } size && shown.Payments > 1 ? $"Ring of {size} customers"
            : shown.LinkedBy is not null ? $"Same {NameIdentifier(shown.LinkedBy)}"
            : shown.CustomerId?.Split('-') is ["email" or "phone", { Length: 32 }] ? "Guest checkout"
            : shown.CustomerId is not null ? $"Customer {shown.CustomerId}"
            : shown.DeviceId is not null ? $"Device {shown.DeviceId}"
            : "Guest checkout";

        public string Status => shown.SnoozedUntil is null
            ? NameOutcome(shown.Outcome, shown.ClosedBy) ?? Format.Words(shown.State)
            : "Snoozed";

        public Tone SeverityTone => shown.Severity switch
        {
            FraudSeverity.Critical => Tone.Bad,
            FraudSeverity.High => Tone.Warning,
            FraudSeverity.Medium => Tone.Info,
            _ => Tone.Neutral,
        };
    }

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
        ("false_positive", Bank) => "Released after the bank's result",
        ("inconclusive", Bank) => "Declined by the bank",
        _ => Outcomes.FirstOrDefault(one => one.Value == outcome).Text,
    };
}

using System.ComponentModel.DataAnnotations;
using System.Text.Json;

namespace Ecom.Fraud.Alerts;

/// <summary>A request to close an alert with an outcome.</summary>
/// <example>{"outcome": "false_positive", "note": "The customer confirmed the order.", "version": 1}</example>
internal sealed record ResolveRequest
{
    /// <summary>Required. One of confirmed_fraud, suspected, false_positive or inconclusive.</summary>
    [Required]
    public string? Outcome { get; init; }

    /// <summary>
    /// For the outcome false_positive: the number of days, up to 365, for which the customers are cleared. With 0, they
    /// are not cleared. The default is the setting Fraud:Clearances:Days.
    /// </summary>
    public int? ClearForDays { get; init; }

    /// <summary>Set it to true to call payments genuine although a dispute or warning says that one is fraud.</summary>
    public bool OverrideDispute { get; init; }

    /// <summary>A comment of at most 2,000 characters.</summary>
    public string? Note { get; init; }

    /// <summary>The expected version of the alert. Omit it to accept any version.</summary>
    public int? Version { get; init; }
}

/// <summary>A page of an alert's payments.</summary>
internal sealed record PaymentPage
{
    public required IReadOnlyList<AlertPayment> Items { get; init; }

    /// <summary>The cursor of the next page.</summary>
    public required string Next { get; init; }
}

/// <summary>Creates the response for a logged event.</summary>
internal static class EventResponseExtensions
{
    extension(EventResponse)
    {
        public static EventResponse From(LoggedEvent logged) => new()
        {
            Position = logged.Position,
            Kind = logged.Kind,
            Version = logged.Version,
            By = logged.MadeBy,
            At = logged.At,
            Data = JsonSerializer.Deserialize<JsonElement>(logged.Body),
        };
    }
}

using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Ecom.Fraud.Alerts;

namespace Ecom.Fraud.Endpoints;

/// <summary>Somebody has seen it.</summary>
/// <example>{"version": 1}</example>
internal sealed record AcknowledgeRequest
{
    /// <summary>The version that was seen; null: whatever it is.</summary>
    public int? Version { get; init; }
}

/// <summary>Who works on it.</summary>
/// <example>{"assignee": "analyst-1", "version": 1}</example>
internal sealed record AssignRequest
{
    /// <summary>1–100 characters; null for nobody.</summary>
    public string? Assignee { get; init; }

    /// <summary>The version that was seen; null: whatever it is.</summary>
    public int? Version { get; init; }
}

/// <summary>How it ended.</summary>
/// <example>{"outcome": "false_positive", "note": "The customer confirmed the order.", "version": 1}</example>
internal sealed record ResolveRequest
{
    /// <summary>confirmed_fraud, suspected, false_positive or inconclusive; required.</summary>
    [Required]
    public string? Outcome { get; init; }

    /// <summary>A comment of at most 2,000 characters.</summary>
    public string? Note { get; init; }

    /// <summary>The version that was seen; null: whatever it is.</summary>
    public int? Version { get; init; }
}

/// <summary>The verdict on an alert.</summary>
/// <example>{"fraud": true, "note": "The cardholder did not make this payment."}</example>
internal sealed record CloseRequest
{
    /// <summary>Whether it was fraud; required.</summary>
    [Required]
    public bool? Fraud { get; init; }

    /// <summary>A comment of at most 2,000 characters.</summary>
    public string? Note { get; init; }
}

/// <summary>A part of an alert's payments.</summary>
internal sealed record PaymentPage
{
    public required IReadOnlyList<AlertPayment> Items { get; init; }

    /// <summary>The cursor of the next page.</summary>
    public required string Next { get; init; }
}

/// <summary>What happened, by whom, when.</summary>
internal sealed record EventResponse
{
    /// <summary>The position in the log of all alert and case events.</summary>
    public required long Position { get; init; }

    /// <summary>The kind of event, such as alert.raised.</summary>
    public required string Kind { get; init; }

    /// <summary>Version of the alert or case after it.</summary>
    public required int Version { get; init; }

    /// <summary>Client whose key made it; null if a payment did.</summary>
    public required string? By { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The event's details, which depend on its kind.</summary>
    public required JsonElement Data { get; init; }

    public static EventResponse Of(LoggedEvent one) => new()
    {
        Position = one.Position,
        Kind = one.Kind,
        Version = one.Version,
        By = one.MadeBy,
        At = one.At,
        Data = JsonSerializer.Deserialize<JsonElement>(one.Body),
    };
}

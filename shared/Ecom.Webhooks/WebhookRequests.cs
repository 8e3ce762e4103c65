using System.ComponentModel.DataAnnotations;

namespace Ecom.Webhooks;

/// <summary>A request to create a webhook.</summary>
/// <example>{"url": "https://shop.example/hooks/ecom"}</example>
public sealed record WebhookRequest
{
    /// <summary>The public HTTPS URL that receives the events. Required.</summary>
    [Required]
    public string? Url { get; init; }

    /// <summary>The event kinds to receive. Null or empty means all.</summary>
    public string[]? Kinds { get; init; }

    /// <summary>
    /// Limits events to these subject ids, such as audiences, if the service has subjects. Null or empty means all.
    /// </summary>
    public string[]? Subjects { get; init; }
}

/// <summary>A webhook with its new secret, which is returned only once.</summary>
public sealed record SecretResponse
{
    /// <summary>The signing secret. Pass it unchanged to a Standard Webhooks library.</summary>
    public required string Secret { get; init; }

    public required Webhook Webhook { get; init; }
}

/// <summary>Selects the finished deliveries to send again. A delivery must match all provided filters.</summary>
/// <example>{"since": "2026-03-01T00:00:00Z"}</example>
internal sealed record ReplayRequest
{
    /// <summary>The lowest event position, inclusive. Null means no lower limit.</summary>
    public long? From { get; init; }

    /// <summary>The highest event position, inclusive. Null means no upper limit.</summary>
    public long? To { get; init; }

    /// <summary>The earliest event time, inclusive. Null means no lower limit.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The latest event time, inclusive. Null means no upper limit.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Whether successful deliveries are sent again as well as dead letters.</summary>
    public bool Delivered { get; init; }

    /// <summary>Returns the limits, with a default for each that is missing.</summary>
    public (long From, long To, DateTime Since, DateTime Until) GetRange() => (
        From ?? 0,
        To ?? long.MaxValue,
        Since?.UtcDateTime ?? DateTime.UnixEpoch,
        Until?.UtcDateTime ?? new DateTime(9999, 1, 1, 0, 0, 0, DateTimeKind.Utc));
}

/// <summary>The result of a replay.</summary>
internal sealed record ReplayResponse
{
    /// <summary>The number of deliveries that will be sent again.</summary>
    public required int Replayed { get; init; }
}

/// <summary>The result of sending a test event.</summary>
public sealed record TestResponse
{
    /// <summary>Whether the receiver responded with 2xx.</summary>
    public required bool IsDelivered { get; init; }

    /// <summary>The receiver's HTTP status, or null if there was no response.</summary>
    public required int? Status { get; init; }

    /// <summary>The error, or null on success.</summary>
    public required string? Error { get; init; }
}

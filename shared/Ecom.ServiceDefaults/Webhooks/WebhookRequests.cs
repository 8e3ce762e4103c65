using System.ComponentModel.DataAnnotations;

namespace Ecom.ServiceDefaults.Webhooks;

/// <summary>A subscription to be made.</summary>
/// <example>{"url": "https://shop.example/hooks/ecom"}</example>
internal sealed record WebhookRequest
{
    /// <summary>Where to: https, a public address; required.</summary>
    [Required]
    public string? Url { get; init; }

    /// <summary>Kinds of events; null or empty is all.</summary>
    public string[]? Kinds { get; init; }

    /// <summary>Ids to be limited to, such as audiences, where there are any; null or empty is all.</summary>
    public string[]? Subjects { get; init; }
}

/// <summary>A new secret: it is shown this once.</summary>
internal sealed record SecretResponse
{
    /// <summary>The key of the HMAC, the whole text.</summary>
    public required string Secret { get; init; }

    public required Webhook Webhook { get; init; }
}

/// <summary>A rotation.</summary>
/// <example>{"overlapHours": 24}</example>
internal sealed record RotateRequest
{
    /// <summary>How long the secret until now signs too: 0–168 hours, 24 by default.</summary>
    public int? OverlapHours { get; init; }
}

/// <summary>Which ended deliveries to send again: all that fit everything that is given.</summary>
/// <example>{"since": "2026-03-01T00:00:00Z"}</example>
internal sealed record ReplayRequest
{
    /// <summary>First position of an event; null is the first.</summary>
    public long? From { get; init; }

    /// <summary>Last position; null is the last.</summary>
    public long? To { get; init; }

    /// <summary>When the first event happened; null is the first.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>When the last event happened; null is the last.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>True sends delivered ones again too; else dead letters only.</summary>
    public bool Delivered { get; init; }
}

/// <summary>What a replay did.</summary>
internal sealed record ReplayResponse
{
    /// <summary>Deliveries that are sent again.</summary>
    public required int Replayed { get; init; }
}

/// <summary>What a receiver made of a test event.</summary>
internal sealed record TestResponse
{
    /// <summary>Whether it said 2xx.</summary>
    public required bool IsDelivered { get; init; }

    /// <summary>Its answer; null if it gave none.</summary>
    public required int? Status { get; init; }

    /// <summary>What went wrong; null if nothing.</summary>
    public required string? Error { get; init; }
}

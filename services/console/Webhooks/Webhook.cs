using Ecom.Console.Components;

namespace Ecom.Console.Webhooks;

/// <summary>An address that receives a service's events.</summary>
internal sealed record Webhook(
    Guid WebhookId,
    string Url,
    string[] Kinds,
    int Pending,
    int Dead,
    string? DisabledReason = null,
    DateTimeOffset? PausedUntil = null)
{
    public (string Text, Tone Tone) Status =>
        DisabledReason is not null ? ("Disabled", Tone.Bad)
        : PausedUntil is not null ? ("Paused", Tone.Info)
        : ("Enabled", Tone.Good);

    public string Events => Kinds.Length == 0 ? "All events" : string.Join(", ", Kinds.Select(DescribeKind));

    public static string DescribeKind(string kind) => Format.Words(kind.Replace('.', ' '));
}

/// <summary>A new signing secret.</summary>
internal sealed record WebhookSecret(string Secret);

/// <summary>How a receiver responded to a test event.</summary>
internal sealed record WebhookTest(bool IsDelivered, int? Status, string? Error);

/// <summary>One event for one webhook.</summary>
internal sealed record Delivery(
    Guid DeliveryId,
    long Number,
    string Kind,
    string State,
    int Attempts,
    DateTimeOffset NextAt,
    int? LastStatus,
    string? LastError,
    DateTimeOffset? FinishedAt);

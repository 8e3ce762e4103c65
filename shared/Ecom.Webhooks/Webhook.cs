using System.Text.Json.Serialization;

namespace Ecom.Webhooks;

/// <summary>A webhook subscription. Its secret is returned only once, when it is created.</summary>
public sealed record Webhook
{
    public required Guid WebhookId { get; init; }

    public required string Url { get; init; }

    /// <summary>The event kinds that it receives. Empty means all.</summary>
    public required string[] Kinds { get; init; }

    /// <summary>
    /// The subject ids that it is limited to. Empty means all. Null if the service filters only by kind.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Subjects { get; init; }

    /// <summary>
    /// The time until which the previous secret also signs deliveries after a rotation, or null if it does not.
    /// </summary>
    public required DateTimeOffset? PreviousUntil { get; init; }

    /// <summary>When the webhook was disabled, or null if it is enabled. Its deliveries wait meanwhile.</summary>
    public required DateTimeOffset? DisabledAt { get; init; }

    /// <summary>Why the webhook was disabled, or null if it is enabled.</summary>
    public required string? DisabledReason { get; init; }

    /// <summary>The time until which deliveries wait because the receiver sent <c>Retry-After</c>, or null.</summary>
    public required DateTimeOffset? PausedUntil { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The number of pending deliveries.</summary>
    public required int Pending { get; init; }

    /// <summary>The number of dead letters, which are deliveries whose retries are exhausted.</summary>
    public required int Dead { get; init; }
}

/// <summary>The delivery of one event to one webhook.</summary>
public sealed record Delivery
{
    /// <summary>
    /// The id, which is the same on every attempt and replay, so that the receiver can detect duplicates.
    /// </summary>
    public required Guid DeliveryId { get; init; }

    /// <summary>The sequence number used as the paging cursor.</summary>
    public required long Number { get; init; }

    /// <summary>Position of the event.</summary>
    public required long Position { get; init; }

    public required string Kind { get; init; }

    /// <summary>One of "pending", "delivered" or "dead".</summary>
    public required string State { get; init; }

    /// <summary>The number of delivery attempts so far.</summary>
    public required int Attempts { get; init; }

    /// <summary>The time of the next attempt.</summary>
    public required DateTimeOffset NextAt { get; init; }

    /// <summary>The HTTP status of the last response, or null if there was none.</summary>
    public required int? LastStatus { get; init; }

    public required string? LastError { get; init; }

    public required DateTimeOffset? FinishedAt { get; init; }
}

/// <summary>A delivery that is due, with everything needed to send it.</summary>
internal sealed record DueDelivery
{
    public required Guid DeliveryId { get; init; }

    public required string Url { get; init; }

    public required byte[] Secret { get; init; }

    public required byte[]? PreviousSecret { get; init; }

    public required DateTimeOffset? PreviousUntil { get; init; }

    public required int Attempts { get; init; }

    public required Guid EventId { get; init; }

    public required long Position { get; init; }

    public required string Kind { get; init; }

    public required int Version { get; init; }

    public required DateTimeOffset At { get; init; }

    public required string Body { get; init; }
}

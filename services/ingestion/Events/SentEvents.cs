using System.ComponentModel.DataAnnotations;
using System.Text.Json;

namespace Ecom.Ingestion.Events;

/// <summary>A batch of events. Additional fields are allowed.</summary>
/// <example>
/// {"batch": [ {"type": "track", "event": "Product Viewed", "anonymousId": "browser-1",
///  "properties": {"product_id": "mug"}}, {"type": "identify", "userId": "ann", "anonymousId": "browser-1"}]}
/// </example>
internal sealed record SentBatch
{
    /// <summary>Up to 500 events. Required.</summary>
    [Required]
    public IReadOnlyList<SentEvent>? Batch { get; init; }

    /// <summary>When the batch was sent, by the same clock as the events' timestamps.</summary>
    public DateTimeOffset? SentAt { get; init; }

    /// <summary>Context that is merged into every event. An event's own values take precedence.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Context { get; init; }

    /// <summary>The API key, if it is not sent in a header.</summary>
    public string? WriteKey { get; init; }
}

/// <summary>An event in Segment's format. Additional fields are allowed.</summary>
internal sealed record SentEvent
{
    /// <summary>One of "track", "identify", "page", "screen", "group" or "alias".</summary>
    public string? Type { get; init; }

    /// <summary>The name of a track event, for example "Product Viewed".</summary>
    public string? Event { get; init; }

    /// <summary>An id that is unique for the sender. Events that repeat it are counted once.</summary>
    public string? MessageId { get; init; }

    /// <summary>The customer, if known.</summary>
    public string? UserId { get; init; }

    /// <summary>The id of the browser or device. Either this or the user id is required.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>For alias, the anonymous id whose history becomes the customer's.</summary>
    public string? PreviousId { get; init; }

    /// <summary>For group, the id of the company or account.</summary>
    public string? GroupId { get; init; }

    /// <summary>When the event happened. Defaults to the time of receipt.</summary>
    public DateTimeOffset? Timestamp { get; init; }

    /// <summary>The event's details, such as product_id, price, order_id or products.</summary>
    /// <remarks>Prices and totals are in major units, such as 12.99.</remarks>
    public IReadOnlyDictionary<string, JsonElement>? Properties { get; init; }

    /// <summary>The customer's traits, for identify events.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Traits { get; init; }

    /// <summary>The session, device, IP address, campaign and page.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Context { get; init; }
}

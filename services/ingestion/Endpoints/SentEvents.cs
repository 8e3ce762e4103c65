using System.ComponentModel.DataAnnotations;
using System.Text.Json;

namespace Ecom.Ingestion.Endpoints;

/// <summary>What a batch looks like, for the OpenAPI document. Further fields are allowed.</summary>
/// <example>
/// {"batch": [ {"type": "track", "event": "Product Viewed", "anonymousId": "browser-1",
///  "properties": {"product_id": "mug"}}, {"type": "identify", "userId": "ann", "anonymousId": "browser-1"}]}
/// </example>
internal sealed record SentBatch
{
    /// <summary>Up to 500 events; a request without them is refused.</summary>
    [Required]
    public IReadOnlyList<SentEvent>? Batch { get; init; }

    /// <summary>When it is sent, by the clock that the events' times are of.</summary>
    public DateTimeOffset? SentAt { get; init; }

    /// <summary>What holds for all events; each event's own wins.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Context { get; init; }

    /// <summary>The key, where no header has it.</summary>
    public string? WriteKey { get; init; }
}

/// <summary>What an event looks like, for the OpenAPI document. Further fields are allowed.</summary>
internal sealed record SentEvent
{
    /// <summary>track, identify, page, screen, group or alias.</summary>
    public string? Type { get; init; }

    /// <summary>Name of a track event, as "Product Viewed".</summary>
    public string? Event { get; init; }

    /// <summary>Unique for the sender: an event that comes again with it counts once.</summary>
    public string? MessageId { get; init; }

    /// <summary>The customer, if known.</summary>
    public string? UserId { get; init; }

    /// <summary>The browser or device. One of the two ids must be there.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>For alias, the anonymous id whose history becomes the customer's.</summary>
    public string? PreviousId { get; init; }

    /// <summary>For group, the id of the company or account.</summary>
    public string? GroupId { get; init; }

    /// <summary>When it happened; without it, on receipt.</summary>
    public DateTimeOffset? Timestamp { get; init; }

    /// <summary>What happened: product_id, price, order_id, products …</summary>
    /// <remarks>Prices and totals are in major units, such as 12.99.</remarks>
    public IReadOnlyDictionary<string, JsonElement>? Properties { get; init; }

    /// <summary>Who it is, for identify.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Traits { get; init; }

    /// <summary>Session, device, address, campaign and page.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Context { get; init; }
}

using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Ingestion.Formats;

// These types only describe the bodies in the OpenAPI document. The handlers read the JSON themselves.

/// <summary>An event in the CloudEvents 1.0 format. Further attributes are allowed.</summary>
/// <example>
/// {"specversion": "1.0", "id": "evt-1", "source": "https://shop.example", "type": "com.example.order.cancelled",
///  "data": {"userId": "ann", "order_id": "order-1001"}}
/// </example>
internal sealed record CloudEventRequest
{
    [JsonPropertyName("specversion")]
    public string? SpecVersion { get; init; }

    /// <summary>With <see cref="Source"/>, it identifies the event, so that a repeat counts once.</summary>
    public string? Id { get; init; }

    /// <summary>The system that sent the event.</summary>
    public string? Source { get; init; }

    /// <summary>The event's name. Only its last parts matter, such as <c>order.cancelled</c>.</summary>
    public string? Type { get; init; }

    /// <summary>The time at which it happened.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>
    /// An event in Segment's format, or its properties with <c>userId</c> or <c>anonymousId</c>. Money is in major
    /// units, such as 12.99.
    /// </summary>
    public JsonElement? Data { get; init; }
}

/// <summary>A request of the Google Analytics 4 Measurement Protocol. Further fields are allowed.</summary>
/// <example>
/// {"client_id": "browser-1",
///  "events": [{"name": "view_item", "params": {"currency": "GBP", "items": [{"item_id": "mug", "price": 12.99}]}}]}
/// </example>
internal sealed record GoogleEventsRequest
{
    /// <summary>The browser's id, which becomes the anonymous id.</summary>
    [JsonPropertyName("client_id")]
    public string? ClientId { get; init; }

    /// <summary>The customer's id.</summary>
    [JsonPropertyName("user_id")]
    public string? UserId { get; init; }

    /// <summary>The time of the events, in microseconds since 1970. It makes the request safe to repeat.</summary>
    [JsonPropertyName("timestamp_micros")]
    public long? TimestampMicros { get; init; }

    public required IReadOnlyList<GoogleEvent> Events { get; init; }
}

/// <summary>An event of Google Analytics 4.</summary>
internal sealed record GoogleEvent
{
    /// <summary>The event's name, such as <c>view_item</c> or <c>purchase</c>.</summary>
    public string? Name { get; init; }

    /// <summary>The event's parameters. Money is in major units, such as 12.99.</summary>
    public JsonElement? Params { get; init; }
}

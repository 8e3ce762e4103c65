using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Simulator;

/// <summary>One event as a storefront would send it: a Segment-shaped JSON object.</summary>
/// <remarks>
/// The object has no <c>sentAt</c>, which the sender sets for the whole batch. If historical events carried their
/// original send time, the clock skew correction would move them to today.
/// </remarks>
public sealed record ShopEvent
{
    /// <summary>When it happened, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>"track", "identify" or "page".</summary>
    public required string Type { get; init; }

    /// <summary>Event name ("Product Viewed") of a track event; page name of a page; empty for identify.</summary>
    public required string Name { get; init; }

    /// <summary>Unique within a run, the same in a repeated run.</summary>
    public required string MessageId { get; init; }

    /// <summary>Known customer; null while anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>The whole object, UTF-8.</summary>
    public required ReadOnlyMemory<byte> Json { get; init; }

    /// <summary>The whole object, parsed again on each call.</summary>
    public JsonElement Parse() => JsonElement.Parse(Json.Span);

    /// <summary>Returns a copy of the event with another timestamp, for live streaming.</summary>
    /// <param name="at">The new time, truncated to milliseconds.</param>
    public ShopEvent MovedTo(DateTimeOffset at)
    {
        var moved = new DateTimeOffset(at.UtcTicks - (at.UtcTicks % TimeSpan.TicksPerMillisecond), TimeSpan.Zero);
        var json = JsonNode.Parse(Json.Span)!.AsObject();
        json["timestamp"] = moved.UtcDateTime;
        return this with { At = moved, Json = Encoding.UTF8.GetBytes(json.ToJsonString()) };
    }
}

using System.Text.Json.Serialization;

namespace Ecom.Client;

/// <summary>The ingestion result of one event.</summary>
public sealed record EventVerdict
{
    /// <summary>The event's message id.</summary>
    public required string MessageId { get; init; }

    /// <summary>
    /// The outcome. Accepted and duplicate events are durably stored; rejected events are retained for correction.
    /// </summary>
    public required EventStatus Status { get; init; }

    /// <summary>The platform's id of the event, of the original event for a duplicate, or of the rejection.</summary>
    public required Guid EventId { get; init; }

    /// <summary>Why it was rejected, for example "missing_user"; null if it was not.</summary>
    public string? Reason { get; init; }

    /// <summary>The JSON path of the error in the event; null if it was not rejected.</summary>
    public string? Path { get; init; }

    /// <summary>Details that help to correct the event; may be null.</summary>
    public string? Detail { get; init; }

    /// <summary>The order lines that were rejected individually; empty for other events.</summary>
    public IReadOnlyList<RejectedLine> RejectedLines { get; init; } = [];

    /// <summary>The known fields of an accepted event that were invalid and were ignored; otherwise empty.</summary>
    public IReadOnlyList<IgnoredField> Ignored { get; init; } = [];
}

/// <summary>The outcome of ingesting an event.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<EventStatus>))]
public enum EventStatus
{
    /// <summary>The event was accepted and durably stored.</summary>
    Accepted,

    /// <summary>An event with the same message, order or payment id was already accepted.</summary>
    Duplicate,

    /// <summary>The event was rejected; see the reason.</summary>
    Rejected,
}

/// <summary>A rejected order line.</summary>
/// <param name="Path">JSON path inside the event.</param>
/// <param name="Reason">For example "price_not_positive".</param>
public sealed record RejectedLine(string Path, string Reason);

/// <summary>A known field that was ignored because its value was invalid.</summary>
/// <param name="Path">JSON path inside the event.</param>
/// <param name="Reason">For example "country_unknown".</param>
/// <param name="Detail">Details that help to correct the field; may be null.</param>
public sealed record IgnoredField(string Path, string Reason, string? Detail);

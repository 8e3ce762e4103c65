using System.Text.Json;

namespace Ecom.Api.Ingestion;

/// <summary>A rejected event or line.</summary>
/// <param name="Id">The id for replaying it.</param>
/// <param name="Line">Whether only one line of an order or refund was rejected.</param>
/// <param name="EventId">The id that Ecom gave the event.</param>
/// <param name="ReceivedAt">The time of receipt.</param>
/// <param name="Client">The client name of the API key that sent it.</param>
/// <param name="MessageId">The sender's id of the event.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Reason">The code of the rejection reason.</param>
/// <param name="Path">The field that caused the rejection.</param>
/// <param name="Detail">An explanation of the rejection.</param>
/// <param name="Payload">The event as it was sent, with personal values sealed. Null if it was not stored.</param>
/// <param name="ReplayedAt">The time at which it was replayed.</param>
/// <param name="ReplayedEventId">The id of the event that the replay created.</param>
/// <param name="DiscardedAt">The time at which it was discarded.</param>
/// <param name="Waiting">Whether it is replayed automatically when its order or exchange rate arrives.</param>
public sealed record RejectedItem(
    Guid Id,
    bool Line,
    Guid EventId,
    DateTimeOffset ReceivedAt,
    string Client,
    string MessageId,
    string Kind,
    string Reason,
    string Path,
    string? Detail,
    [property: AnyJson] JsonElement? Payload,
    DateTimeOffset? ReplayedAt,
    Guid? ReplayedEventId,
    DateTimeOffset? DiscardedAt,
    bool Waiting);

/// <summary>A page of rejections.</summary>
/// <param name="Items">The rejections, newest first.</param>
/// <param name="Next">Cursor of the next page; null if this is the last.</param>
public sealed record RejectedPage(IReadOnlyList<RejectedItem> Items, string? Next);

/// <summary>The number of rejections with one reason.</summary>
public sealed record RejectionCount
{
    /// <summary>The code of the rejection reason.</summary>
    public required string Reason { get; init; }

    /// <summary>The number of rejected events.</summary>
    public required long Events { get; init; }

    /// <summary>The number of rejected lines.</summary>
    public required long Lines { get; init; }

    /// <summary>The number of rejections that have been replayed.</summary>
    public required long Replayed { get; init; }

    /// <summary>The number of events that have been discarded.</summary>
    public required long Discarded { get; init; }

    /// <summary>The time of the newest rejection.</summary>
    public required DateTimeOffset LastReceivedAt { get; init; }
}

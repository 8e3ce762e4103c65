namespace Ecom.Contracts.Models;

/// <summary>History begins to arrive, or has ended. One of these precedes its events, and one follows them.</summary>
public sealed record HistoryStateChanged
{
    /// <summary>The id of this message.</summary>
    public required Guid EventId { get; init; }

    /// <summary>When the state changed. The latest change wins.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>Whether history follows this message.</summary>
    public required bool IsArriving { get; init; }

    /// <summary>At the end, about how many orders the history had.</summary>
    public long Orders { get; init; }
}

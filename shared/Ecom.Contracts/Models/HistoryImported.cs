namespace Ecom.Contracts.Models;

/// <summary>An import or a connector's first pull has ended. It follows the last of its events.</summary>
public sealed record HistoryImported
{
    /// <summary>The id of this message.</summary>
    public required Guid EventId { get; init; }

    /// <summary>When the last event was accepted.</summary>
    public required DateTimeOffset ImportedAt { get; init; }

    /// <summary>The kinds of events that the shop has ever sent, such as "OrderPlaced".</summary>
    public required IReadOnlyList<string> Kinds { get; init; }
}

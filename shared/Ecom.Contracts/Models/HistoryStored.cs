namespace Ecom.Contracts.Models;

/// <summary>A service from which training reads has stored an import up to its <see cref="HistoryImported"/>.</summary>
public sealed record HistoryStored
{
    /// <summary>The id of this message.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The kinds of events that training can now read from that service, such as "OrderPlaced".</summary>
    public required IReadOnlyList<string> Kinds { get; init; }
}

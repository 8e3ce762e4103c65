namespace Ecom.Profiling.Destinations.Sync;

/// <summary>A sync, with the work that was due at the start of a round.</summary>
internal sealed record ListSync
{
    public required Guid SyncId { get; init; }

    public required Guid DestinationId { get; init; }

    public required Guid ListId { get; init; }

    public required string RemoteListId { get; init; }

    public required string RemoteListName { get; init; }

    public required bool IsDeleting { get; init; }

    public required bool HasRemovals { get; init; }

    public required bool HasAdditions { get; init; }

    public required bool HasLookups { get; init; }

    public required bool IsCompareDue { get; init; }

    public required bool IsCheckDue { get; init; }

    public required string? CheckCursor { get; init; }

    public RemoteList Remote => new(RemoteListId, RemoteListName);
}

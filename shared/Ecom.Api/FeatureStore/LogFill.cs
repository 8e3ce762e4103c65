namespace Ecom.Api.FeatureStore;

/// <summary>A fill of history from ingestion's log.</summary>
public sealed record LogFill
{
    /// <summary>The sequence number of the fill.</summary>
    public required int Fill { get; init; }

    /// <summary>The cursor of the next page, or null at the start of the log.</summary>
    public string? Cursor { get; init; }

    /// <summary>The number of messages read so far, including those that were already known.</summary>
    public required long Messages { get; init; }

    /// <summary>Whether the end of the log has been reached.</summary>
    public required bool Done { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}

using System.Text.Json.Serialization;

namespace Ecom.Api.Analytics;

/// <summary>The progress of reading what happened before the service's first start.</summary>
public sealed record LogFill
{
    public const string Products = "products";
    public const string Events = "events";
    public const string Segments = "segments";
    public const string Finished = "done";

    /// <summary>What is being read: products, then events, then segments. It is done afterwards.</summary>
    public required string Stage { get; init; }

    /// <summary>Whether all events have been read. Until then, sales and visits are incomplete.</summary>
    public bool Done => Stage is Segments or Finished;

    /// <summary>The cursor of the stage's next page, or null at its start.</summary>
    [JsonIgnore]
    public string? Cursor { get; init; }

    /// <summary>The number of messages read so far, including those that were already known.</summary>
    public long Messages { get; init; }

    /// <summary>When ingestion received the last order that has been read; null if there is none yet.</summary>
    public DateTimeOffset? ReachedAt { get; init; }

    /// <summary>When the service first started.</summary>
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>When the fill last made progress.</summary>
    public DateTimeOffset ChangedAt { get; init; }
}

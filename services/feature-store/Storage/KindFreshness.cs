namespace Ecom.FeatureStore.Storage;

/// <summary>How fresh one kind of event is.</summary>
internal sealed record KindFreshness
{
    public required string Kind { get; init; }

    /// <summary>Event time of the newest event.</summary>
    public required DateTimeOffset EventAt { get; init; }

    /// <summary>When that event was recorded here.</summary>
    public required DateTimeOffset RecordedAt { get; init; }
}

namespace Ecom.FeatureStore.Endpoints;

/// <summary>The features of an entity.</summary>
internal sealed record EntityFeatures
{
    /// <summary>The kind of entity, such as customer.</summary>
    public required string Entity { get; init; }

    public required string Id { get; init; }

    /// <summary>The instant of the read.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Event time of the entity's newest event: its freshness. Null if nothing is known of it.</summary>
    public DateTimeOffset? EventAt { get; init; }

    /// <summary>Version of the definitions.</summary>
    public required string Definitions { get; init; }

    /// <summary>Generation of online state that was read.</summary>
    public required int Generation { get; init; }

    /// <summary>
    /// True while that generation lacks something: Redis was lost and another one is being built. Values may be too
    /// small, or defaults.
    /// </summary>
    public required bool Degraded { get; init; }

    public required IReadOnlyList<ReadFeature> Features { get; init; }
}

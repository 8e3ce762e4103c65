namespace Ecom.FeatureStore.Endpoints;

/// <summary>One row that is asked for.</summary>
internal sealed record RowAsked
{
    /// <summary>The entity's id.</summary>
    public required string Id { get; init; }

    /// <summary>Events before this instant count.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Handed back as it is.</summary>
    public double? Label { get; init; }
}

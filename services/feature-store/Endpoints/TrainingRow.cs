namespace Ecom.FeatureStore.Endpoints;

/// <summary>A row of a training set.</summary>
internal sealed record TrainingRow
{
    /// <summary>Position of the row in the request, from 0.</summary>
    public required int Row { get; init; }

    /// <summary>The entity's id.</summary>
    public required string Id { get; init; }

    /// <summary>The time at which the features were computed. Only earlier events count.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The label that the request gave for this row.</summary>
    public double? Label { get; init; }

    /// <summary>The computed labels by name: event counts, or sums in minor units of the base currency.</summary>
    public required IReadOnlyDictionary<string, double> Labels { get; init; }

    /// <summary>Labels whose window was not over yet, so that they may still grow; null if there are none.</summary>
    public IReadOnlyList<string>? Unfinished { get; init; }

    /// <summary>Number, text or null (missing) by feature name.</summary>
    public required IReadOnlyDictionary<string, object?> Features { get; init; }
}

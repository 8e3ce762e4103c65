namespace Ecom.Contracts.Models;

/// <summary>A training run finished and registered a model version. Published by training.</summary>
public sealed record ModelTrained
{
    /// <summary>Model name, for example "recommendation".</summary>
    public required string Model { get; init; }

    /// <summary>Version, from 1, unique within the model.</summary>
    public required int Version { get; init; }

    /// <summary>Trainer that made it, for example "als".</summary>
    public required string Trainer { get; init; }

    /// <summary>The id of the training run.</summary>
    public required Guid RunId { get; init; }

    /// <summary>Whether the version passed its quality gate by beating the champion and the baselines.</summary>
    public required bool PassedGate { get; init; }

    /// <summary>The metrics by name, measured on held-out data.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>When training ended, UTC.</summary>
    public required DateTimeOffset TrainedAt { get; init; }
}

using Ecom.Training.Storage;
using Ecom.Training.Trainers;

namespace Ecom.Training.Endpoints;

/// <summary>The champion of a model, or its challenger.</summary>
internal sealed record ChampionResponse
{
    public required string Model { get; init; }

    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The name of the training algorithm.</summary>
    public required string Trainer { get; init; }

    /// <summary>Path of the artefact under this service's address.</summary>
    public required string ArtefactPath { get; init; }

    /// <summary>SHA-256 of the artefact, lower-case hex.</summary>
    public required string ArtefactSha256 { get; init; }

    /// <summary>The size of the model file in bytes.</summary>
    public required long ArtefactBytes { get; init; }

    /// <summary>What an event counts in a history, by kind; null when all count 1.</summary>
    public IReadOnlyDictionary<string, double>? EventWeights { get; init; }

    public required DateTimeOffset TrainedAt { get; init; }

    public static ChampionResponse Of(VersionRow row) => new()
    {
        Model = row.Model,
        Version = row.Version,
        Trainer = row.Trainer,
        ArtefactPath = Champions.ArtefactPath(row.Model, row.Version),
        ArtefactSha256 = row.ArtefactSha256,
        ArtefactBytes = row.ArtefactBytes,
        EventWeights = SettledRecipe.Read(row.Settled)?.EventWeights,
        TrainedAt = row.TrainedAt,
    };
}

using System.Text.Json;

namespace Ecom.Training.Models;

/// <summary>A row of <c>versions</c> with its aliases. Only the aliases ever change.</summary>
internal sealed record VersionRow
{
    public required string Model { get; init; }

    public required int Version { get; init; }

    public required string Trainer { get; init; }

    public required Guid RunId { get; init; }

    public required int Seed { get; init; }

    public required string Options { get; init; }

    /// <summary>The settings that the run's search selected as JSON, or null if there was no search.</summary>
    public string? Settled { get; init; }

    /// <summary>The name of the primary metric.</summary>
    public required string Metric { get; init; }

    public required string Metrics { get; init; }

    public required string Baselines { get; init; }

    /// <summary>The results of each placement as JSON, or null if there was no replay.</summary>
    public string? Replay { get; init; }

    /// <summary>Identifies how the metrics were measured. Versions are comparable only if it is the same.</summary>
    public string? Protocol { get; init; }

    public int? ChampionVersion { get; init; }

    public string? ChampionMetrics { get; init; }

    public required bool PassedGate { get; init; }

    /// <summary>The reason why the version passed or failed the gate.</summary>
    public required string Verdict { get; init; }

    public required string DataSet { get; init; }

    /// <summary>Path below the artefacts' directory.</summary>
    public required string ArtefactFile { get; init; }

    public required long ArtefactBytes { get; init; }

    public required string ArtefactSha256 { get; init; }

    public required DateTimeOffset TrainedAt { get; init; }

    public required string[] Aliases { get; init; }

    public DataSet ReadDataSet() => JsonSerializer.Deserialize<DataSet>(DataSet, JsonSerializerOptions.Web)!;
}

/// <summary>The result of a request to change the champion.</summary>
internal enum ChampionChange
{
    Done,
    UnknownVersion,
    AlreadyChampion,
    NeverChampion,
    NoEarlierChampion,
    Damaged,
}

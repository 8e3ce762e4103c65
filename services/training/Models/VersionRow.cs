using System.Text.Json;
using Ecom.Training.Tasks;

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

/// <summary>A row of <c>promotions</c>.</summary>
internal sealed record PromotionRow
{
    public required string Model { get; init; }

    /// <summary>The version that was promoted.</summary>
    public required int Version { get; init; }

    /// <summary>The version that it replaced. Null if there was none.</summary>
    public int? PreviousVersion { get; init; }

    public required string Kind { get; init; }

    public required string PromotedBy { get; init; }

    public required string Reason { get; init; }

    public required DateTimeOffset PromotedAt { get; init; }
}

/// <summary>A summary of a model with its champion and challenger.</summary>
internal sealed record ModelRow
{
    /// <summary>The model's name.</summary>
    public required string Name { get; init; }

    /// <summary>The highest version number.</summary>
    public required int LastVersion { get; init; }

    /// <summary>The version in service. Null if there is none.</summary>
    public int? Champion { get; init; }

    /// <summary>The version that is being compared with the champion. Null if there is none.</summary>
    public int? Challenger { get; init; }

    /// <summary>The last run that a data check stopped. Null if there is none, or a later run has succeeded.</summary>
    public Guid? StoppedRunId { get; init; }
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

/// <summary>A row of <c>outcomes</c>.</summary>
internal sealed record OutcomesRow
{
    public required string Model { get; init; }

    public required int Version { get; init; }

    public required DateTimeOffset FromAt { get; init; }

    public required DateTimeOffset ToAt { get; init; }

    public required int SampleSize { get; init; }

    public required string Metrics { get; init; }
}

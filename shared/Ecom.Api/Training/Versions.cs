using System.Text.Json;

namespace Ecom.Api.Training;

/// <summary>A version of a model.</summary>
public sealed record VersionResponse
{
    public required string Model { get; init; }

    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    public required string Trainer { get; init; }

    public required Guid RunId { get; init; }

    /// <summary>The seed of the random number generator.</summary>
    public required int Seed { get; init; }

    /// <summary>The trainer's options by name.</summary>
    public required JsonElement Options { get; init; }

    /// <summary>The settings that the run's search selected, or null if there was no search.</summary>
    public JsonElement? Settled { get; init; }

    /// <summary>The name of the primary metric, which the gate uses.</summary>
    public required string Metric { get; init; }

    /// <summary>The metrics measured on held-out data.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>The metrics of each baseline in the same run.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyDictionary<string, double>> Baselines { get; init; }

    /// <summary>
    /// How each placement did on held-back visits and orders, beside plain baselines. Null if there was no replay.
    /// </summary>
    public ReplayReport? Replay { get; init; }

    /// <summary>The methods of a blend, largest share first. Null for other trainers.</summary>
    public IReadOnlyList<MemberResponse>? Members { get; init; }

    /// <summary>The version that was champion at the time.</summary>
    public int? ChampionVersion { get; init; }

    /// <summary>The metrics of that champion's training configuration in the same run.</summary>
    public IReadOnlyDictionary<string, double>? ChampionMetrics { get; init; }

    /// <summary>Whether it passed the quality gate for promotion.</summary>
    public required bool PassedGate { get; init; }

    /// <summary>The reason why the version passed or failed the gate.</summary>
    public required string Verdict { get; init; }

    public required DataSet DataSet { get; init; }

    public required string ArtefactPath { get; init; }

    /// <summary>The size of the model file in bytes.</summary>
    public required long ArtefactBytes { get; init; }

    public required string ArtefactSha256 { get; init; }

    public required DateTimeOffset TrainedAt { get; init; }

    /// <summary>The aliases that point to this version: champion, challenger, or none.</summary>
    public required IReadOnlyList<string> Aliases { get; init; }
}

/// <summary>A method that is part of a blend.</summary>
/// <param name="Method">The method's name, for example next-item.</param>
/// <param name="Share">Its share of the blend's absolute weights, from 0 to 1.</param>
/// <param name="IsNeural">Whether it is a neural network.</param>
public sealed record MemberResponse(string Method, double Share, bool IsNeural);

/// <summary>The data that a run used.</summary>
public sealed record DataSet
{
    /// <summary>Path it was read from.</summary>
    public required string Source { get; init; }

    /// <summary>The number of rows.</summary>
    public required long Rows { get; init; }

    /// <summary>The SHA-256 of the rows in canonical order. Identical data has the same checksum.</summary>
    public required string Checksum { get; init; }

    /// <summary>Time of the first row.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>Time of the last row.</summary>
    public required DateTimeOffset To { get; init; }

    /// <summary>The start of the test set, or null if the split is not by time.</summary>
    public DateTimeOffset? Cut { get; init; }
}

using System.Text.Json;

namespace Ecom.Console.Models;

/// <summary>A model with its champion and its history, newest first.</summary>
public sealed record ModelDetails(
    string Name, int? Champion, ChampionChange[] Promotions, LiveQuality[] Outcomes, Guid? StoppedRunId);

/// <summary>A promotion or a rollback.</summary>
public sealed record ChampionChange(
    int Version, string Kind, string PromotedBy, string Reason, DateTimeOffset PromotedAt)
{
    public bool IsRollback => Kind == "rolled-back";
}

/// <summary>The quality of a version in use, over one period.</summary>
public sealed record LiveQuality(
    int Version, DateTimeOffset From, DateTimeOffset To, int SampleSize, Dictionary<string, double> Metrics);

/// <summary>A trained version with its evaluation.</summary>
public sealed record ModelVersion(
    string Model,
    int Version,
    string Trainer,
    Guid RunId,
    Dictionary<string, JsonElement> Options,
    string Metric,
    Dictionary<string, double> Metrics,
    Dictionary<string, Dictionary<string, double>> Baselines,
    int? ChampionVersion,
    Dictionary<string, double>? ChampionMetrics,
    bool PassedGate,
    string Verdict,
    TrainingData DataSet,
    DateTimeOffset TrainedAt,
    string[] Aliases,
    Replay? Replay,
    BlendMember[]? Members)
{
    public bool IsChampion => Aliases.Contains("champion");

    public string Address => Links.Escape($"/models/{Model}?version={Version}");

    /// <summary>Returns this version as the other's run measured it, if this was the champion at that time.</summary>
    public ModelVersion MeasuredWith(ModelVersion other) =>
        other.ChampionVersion == Version && other.ChampionMetrics is { } metrics
            ? this with { Metrics = metrics, Baselines = other.Baselines, DataSet = other.DataSet }
            : this;
}

/// <summary>A method of a blend, with its share from 0 to 1.</summary>
public sealed record BlendMember(string Method, double Share, bool IsNeural);

/// <summary>The data that a run read.</summary>
public sealed record TrainingData(long Rows, string Checksum, DateTimeOffset From, DateTimeOffset To);

/// <summary>A training run.</summary>
public sealed record TrainingRun(
    Guid RunId,
    string Trainer,
    string Model,
    string Reason,
    string RequestedBy,
    Dictionary<string, JsonElement> Options,
    string State,
    double Progress,
    string Stage,
    string? Error,
    string Log,
    bool CancelRequested,
    TrainingData? DataSet,
    DataCheck[]? DataChecks,
    DateTimeOffset QueuedAt,
    DateTimeOffset? StartedAt,
    DateTimeOffset? EndedAt)
{
    public string Address => $"/models/runs/{RunId}";
}

/// <summary>The result of one check of a run's data.</summary>
public sealed record DataCheck(string Name, string Status, string Message);

internal sealed record ModelSummary(string Name, int LastVersion, int? Champion, int? Challenger, Guid? StoppedRunId);

internal sealed record Trainer(string Name, string Model, Dictionary<string, JsonElement> DefaultOptions);

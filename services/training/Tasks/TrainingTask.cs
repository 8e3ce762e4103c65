using System.Text.Json;
using Ecom.Algorithms.Evaluation;
using Ecom.Api.Recommendation;
using Ecom.Recommendation.Products;

namespace Ecom.Training.Tasks;

/// <summary>The task of a training process: one line of JSON on its standard input.</summary>
internal sealed record TrainingTask
{
    public required Guid RunId { get; init; }

    /// <summary>Name of the trainer.</summary>
    public required string Trainer { get; init; }

    /// <summary>The trainer's options, complete.</summary>
    public required JsonElement Options { get; init; }

    /// <summary>The training configuration of the current champion, or null if there is none.</summary>
    public ChampionConfig? Champion { get; init; }

    /// <summary>The catalogue, by product id; empty if none is known, or the trainer needs none.</summary>
    public IReadOnlyList<CatalogueProduct> Catalogue { get; init; } = [];

    /// <summary>The shop's placements by name, or null for the default ones.</summary>
    public IReadOnlyDictionary<string, PlacementSettings>? Placements { get; init; }

    /// <summary>Whether to train even if a data check fails.</summary>
    public bool IgnoreDataChecks { get; init; }

    /// <summary>The failures of data checks that earlier runs of the model accepted.</summary>
    public IReadOnlyList<AcceptedFailure> AcceptedFailures { get; init; } = [];

    /// <summary>When the run started.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>The memory limit of the process, in MiB.</summary>
    public required int MemoryLimitMegabytes { get; init; }

    /// <summary>Threads to use.</summary>
    public required int Threads { get; init; }

    /// <summary>File to write the artefact to.</summary>
    public required string ArtefactFile { get; init; }
}

/// <summary>The champion's training configuration. With the same data, it produces the same model.</summary>
internal sealed record ChampionConfig
{
    /// <summary>The champion's version.</summary>
    public required int Version { get; init; }

    public required string Trainer { get; init; }

    public required JsonElement Options { get; init; }

    /// <summary>The data that it was trained on.</summary>
    public DataSet? DataSet { get; init; }

    /// <summary>The settings that its run's search selected, or null if there was no search.</summary>
    public TunedConfig? Settled { get; init; }
}

/// <summary>One line of JSON on the standard output of a training process; one of the members is set.</summary>
internal sealed record TrainingReport
{
    /// <summary>The progress from 0 to 1, sent together with <see cref="Stage"/>.</summary>
    public double? Progress { get; init; }

    /// <summary>The current stage.</summary>
    public string? Stage { get; init; }

    /// <summary>The predicted time and memory of the fits.</summary>
    public IReadOnlyList<PredictedFit>? Predictions { get; init; }

    /// <summary>The results of the data checks.</summary>
    public IReadOnlyList<DataCheckResult>? DataChecks { get; init; }

    /// <summary>Why the run fails, and what to do.</summary>
    public string? Error { get; init; }

    /// <summary>The result of a successful run.</summary>
    public TrainingResult? Result { get; init; }
}

/// <summary>The measurements of a training process. The artefact is in the file that the task names.</summary>
internal sealed record TrainingResult
{
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>Metrics of each baseline on the same split, by trainer name.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyDictionary<string, double>> Baselines { get; init; }

    /// <summary>
    /// The metrics of the champion's configuration on the same split, or null if there is no champion.
    /// </summary>
    public IReadOnlyDictionary<string, double>? Champion { get; init; }

    /// <summary>
    /// The paired gain in the primary metric over the champion's configuration. It is null if there is no champion or
    /// no paired comparison is possible.
    /// </summary>
    public ConfidenceInterval? Gain { get; init; }

    /// <summary>The paired gain over each baseline, or null if no paired comparison is possible.</summary>
    public IReadOnlyDictionary<string, ConfidenceInterval>? BaselineGains { get; init; }

    /// <summary>The results of each placement, or null for a model that serves none.</summary>
    public ReplayReport? Replay { get; init; }

    /// <summary>Identifies how the metrics were measured. Versions are comparable only if it is the same.</summary>
    public string? Protocol { get; init; }

    public required DataSet DataSet { get; init; }

    /// <summary>The settings that the search selected, or null if there was no search.</summary>
    public TunedConfig? Settled { get; init; }
}

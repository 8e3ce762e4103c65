using System.ComponentModel.DataAnnotations;
using System.Text.Json;

namespace Ecom.Api.Training;

/// <summary>A request to start a training run.</summary>
/// <example>{"trainer": "als", "options": {"factors": 128}, "reason": "Try more factors."}</example>
public sealed record StartRunRequest
{
    /// <summary>Name of the trainer.</summary>
    [Required]
    public string? Trainer { get; init; }

    /// <summary>Options that differ from the trainer's defaults.</summary>
    public JsonElement? Options { get; init; }

    /// <summary>The reason for the run. The default is "manual".</summary>
    public string? Reason { get; init; }

    /// <summary>Whether to train even if a data check fails. It needs a reason.</summary>
    public bool IgnoreDataChecks { get; init; }

    /// <summary>An optional ID for the run, which makes the request idempotent.</summary>
    public Guid? RunId { get; init; }
}

/// <summary>A training run.</summary>
public record RunResponse
{
    public required Guid RunId { get; init; }

    public required string Trainer { get; init; }

    public required string Model { get; init; }

    public required string Reason { get; init; }

    public required string RequestedBy { get; init; }

    /// <summary>The trainer's options by name.</summary>
    public required JsonElement Options { get; init; }

    /// <summary>The state: queued, running, succeeded, failed or cancelled.</summary>
    public required string State { get; init; }

    /// <summary>The progress, from 0 to 1.</summary>
    public required double Progress { get; init; }

    /// <summary>The step that the run is at.</summary>
    public required string Stage { get; init; }

    /// <summary>Why it failed and what to do.</summary>
    public string? Error { get; init; }

    /// <summary>The last lines of the training process's output.</summary>
    public required string Log { get; init; }

    public required bool CancelRequested { get; init; }

    /// <summary>The number of times that the run has been started.</summary>
    public required int Attempt { get; init; }

    /// <summary>The replica that executes the run.</summary>
    public string? Owner { get; init; }

    public DataSet? DataSet { get; init; }

    /// <summary>The results of the data checks, or null until the data has been read.</summary>
    public IReadOnlyList<DataCheckResult>? DataChecks { get; init; }

    /// <summary>Whether the run was told to train even if a data check fails.</summary>
    public bool IgnoreDataChecks { get; init; }

    /// <summary>The predicted time and memory of each fit, or null until the data has been read.</summary>
    public IReadOnlyList<PredictedFit>? Predictions { get; init; }

    public required DateTimeOffset QueuedAt { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? EndedAt { get; init; }
}

/// <summary>The result of one check of a run's data.</summary>
/// <param name="Name">The check: volume, unknown-products, missing-values, event-mix or visitor-ids.</param>
/// <param name="Status">The outcome: passed, warning, failed or skipped.</param>
/// <param name="Message">What was found and, after a failure, what to do.</param>
public sealed record DataCheckResult(string Name, string Status, string Message)
{
    public const string Passed = "passed";
    public const string Warning = "warning";
    public const string Failed = "failed";
    public const string Skipped = "skipped";

    /// <summary>The time of the newest row that was checked.</summary>
    public DateTimeOffset? CheckedTo { get; init; }
}

/// <summary>The time and memory that a fit is predicted to need.</summary>
public sealed record PredictedFit
{
    /// <summary>The name of the method or trainer.</summary>
    public required string Model { get; init; }

    /// <summary>
    /// The CPU time in seconds on this machine, summed over all cores. A fit that stops early needs less.
    /// </summary>
    public required double Seconds { get; init; }

    /// <summary>The peak memory in MiB, in addition to the data.</summary>
    public required long Megabytes { get; init; }
}

/// <summary>A trainer with its model, primary metric, baselines and default options.</summary>
public sealed record TrainerResponse
{
    public required string Name { get; init; }

    /// <summary>The name of the model that it produces.</summary>
    public required string Model { get; init; }

    /// <summary>The metric by which versions are compared.</summary>
    public required string Metric { get; init; }

    public required string Source { get; init; }

    /// <summary>The simple methods that it is compared with.</summary>
    public required IReadOnlyList<string> Baselines { get; init; }

    /// <summary>The options that apply unless a run overrides them.</summary>
    public required JsonElement DefaultOptions { get; init; }
}

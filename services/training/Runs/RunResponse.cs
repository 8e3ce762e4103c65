using System.Text.Json;
using Ecom.Training.Tasks;

namespace Ecom.Training.Runs;

/// <summary>A page of runs.</summary>
internal sealed record RunPage
{
    public required IReadOnlyList<RunResponse> Runs { get; init; }

    /// <summary>Cursor of the next page; null at the end.</summary>
    public string? Next { get; init; }
}

/// <summary>A training run.</summary>
internal sealed record RunResponse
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

    public static RunResponse From(RunRow run) => new()
    {
        RunId = run.RunId,
        Trainer = run.Trainer,
        Model = run.Model,
        Reason = run.Reason,
        RequestedBy = run.RequestedBy,
        Options = JsonSerializer.Deserialize<JsonElement>(run.Options),
        State = run.State,
        Progress = run.Progress,
        Stage = run.Stage,
        Error = run.Error,
        Log = run.Log,
        CancelRequested = run.CancelRequested,
        Attempt = run.Attempt,
        Owner = run.Owner,
        DataSet = run.DataSet is null
            ? null
            : JsonSerializer.Deserialize<DataSet>(run.DataSet, JsonSerializerOptions.Web),
        Predictions = run.Predictions is null
            ? null
            : JsonSerializer.Deserialize<PredictedFit[]>(run.Predictions, JsonSerializerOptions.Web),
        DataChecks = run.DataChecks is null
            ? null
            : JsonSerializer.Deserialize<DataCheckResult[]>(run.DataChecks, JsonSerializerOptions.Web),
        IgnoreDataChecks = run.IgnoreDataChecks,
        QueuedAt = run.QueuedAt,
        StartedAt = run.StartedAt,
        EndedAt = run.EndedAt,
    };
}

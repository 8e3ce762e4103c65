using System.Text.Json;

namespace Ecom.Training.Runs;

/// <summary>A page of runs.</summary>
internal sealed record RunPage
{
    public required IReadOnlyList<RunResponse> Runs { get; init; }

    /// <summary>Cursor of the next page; null at the end.</summary>
    public string? Next { get; init; }
}

/// <summary>Presents a stored run.</summary>
internal static class RunResponses
{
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

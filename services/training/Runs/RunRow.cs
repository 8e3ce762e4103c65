using System.Diagnostics;
using System.Text.Json.Serialization;
using Ecom.Training.Models;
using Ecom.Training.Trainers;

namespace Ecom.Training.Runs;

/// <summary>A run that is to be queued.</summary>
internal sealed record NewRun
{
    public Guid RunId { get; init; } = Guid.NewGuid();

    public required string Trainer { get; init; }

    public required string Model { get; init; }

    /// <summary>The reason, such as "manual", "drift" or "degradation".</summary>
    public required string Reason { get; init; }

    /// <summary>The client name of the API key, or the type of the requesting message.</summary>
    public required string RequestedBy { get; init; }

    /// <summary>The trainer's complete options as JSON.</summary>
    public required string Options { get; init; }

    /// <summary>Whether to train even if a data check fails.</summary>
    public bool IgnoreDataChecks { get; init; }

    /// <summary>Trace that the run belongs to.</summary>
    public string? TraceParent { get; init; } = Activity.Current?.Id;

    /// <summary>The earliest start, or null for immediately. Later runs can overtake it until then.</summary>
    public DateTimeOffset? NotBefore { get; init; }

    /// <summary>A run of a trainer with its default options.</summary>
    public static NewRun From(Trainer trainer, string reason, string requestedBy) => new()
    {
        Trainer = trainer.Name,
        Model = trainer.Model,
        Reason = reason,
        RequestedBy = requestedBy,
        Options = trainer.ReadOptions(null).ToJson(),
    };

    /// <summary>A run that trains a version's recipe again.</summary>
    public static NewRun From(VersionRow version, string reason, string requestedBy) => new()
    {
        Trainer = version.Trainer,
        Model = version.Model,
        Reason = reason,
        RequestedBy = requestedBy,
        Options = version.Options,
    };
}

/// <summary>The progress of a run.</summary>
/// <param name="Share">The progress, from 0 to 1.</param>
/// <param name="Stage">The current stage.</param>
/// <param name="Predictions">The predicted time and memory of its fits, or null until they are known.</param>
internal sealed record RunProgress(
    double Share, string Stage, IReadOnlyList<PredictedFit>? Predictions = null)
{
    public IReadOnlyList<DataCheckResult>? DataChecks { get; init; }
}

/// <summary>How a run ended.</summary>
/// <param name="State">One of <see cref="RunState"/>.</param>
/// <param name="Log">The last lines that its process wrote.</param>
internal sealed record RunEnd(string State, string Log)
{
    public string? Error { get; init; }

    public bool IsStoppedByChecks { get; init; }

    public DataSet? DataSet { get; init; }
}

/// <summary>The states of a run.</summary>
internal static class RunState
{
    public const string Queued = "queued";
    public const string Running = "running";
    public const string Succeeded = "succeeded";
    public const string Failed = "failed";
    public const string Cancelled = "cancelled";

    public static IReadOnlyList<string> All { get; } = [Queued, Running, Succeeded, Failed, Cancelled];
}

/// <summary>A row of <c>runs</c>, with the columns that the API does not show.</summary>
internal sealed record RunRow : RunResponse
{
    [JsonIgnore]
    public long Position { get; init; }

    [JsonIgnore]
    public string? TraceParent { get; init; }
}

using System.Text.Json;
using Ecom.Recommendation.Experiments;

namespace Ecom.Recommendation.Storage;

/// <summary>A row of table <c>experiments</c>, with its plan as JSON.</summary>
internal sealed record ExperimentRow
{
    public required int Number { get; init; }

    public required string Name { get; init; }

    public required int Version { get; init; }

    public required string State { get; init; }

    public required string Body { get; init; }

    public required string[] StoppedArms { get; init; }

    public string? Winner { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? StoppedAt { get; init; }

    public required string ChangedBy { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    public Experiment ToExperiment() => new()
    {
        Number = Number,
        Name = Name,
        Version = Version,
        State = State,
        Plan = JsonSerializer.Deserialize<ExperimentPlan>(Body, JsonSerializerOptions.Web)!,
        StoppedArms = StoppedArms,
        Winner = Winner,
        StartedAt = StartedAt,
        StoppedAt = StoppedAt,
        ChangedBy = ChangedBy,
        ChangedAt = ChangedAt,
    };
}

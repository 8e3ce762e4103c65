using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Rules;

namespace Ecom.Recommendation.Requests;

/// <summary>An arm of a running experiment.</summary>
internal sealed record Arm
{
    public required string Experiment { get; init; }

    public required string Name { get; init; }

    public required int ExperimentNumber { get; init; }

    public required int Index { get; init; }

    /// <summary>The probability that a participating visitor is assigned to this arm.</summary>
    public required double Propensity { get; init; }

    public required bool IsStopped { get; init; }

    /// <summary>The placement with this arm's settings.</summary>
    public required Placement Placement { get; init; }

    /// <summary>The rules of this arm, or null to use the placement's active rules.</summary>
    public required RuleSet? Rules { get; init; }
}

/// <summary>A visitor's arm in an experiment.</summary>
internal readonly record struct Exposure(int Experiment, long Unit, int Arm);

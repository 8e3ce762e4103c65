using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Experiments;

/// <summary>The definition of an arm, which is one way to fill the placement.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ArmPlan
{
    [Required]
    public string Name { get; init; } = string.Empty;

    /// <summary>The arm's share of participating visitors, relative to the other arms. The default is 1.</summary>
    public double Weight { get; init; } = 1;

    /// <summary>The placement settings for this arm, or null to use the current ones.</summary>
    public PlacementSettings? Settings { get; init; }

    /// <summary>
    /// The numbers of the rules that apply in this arm, including drafts. An empty list applies no rules, and null
    /// applies the active ones. A rule that is retired or expires also stops applying here.
    /// </summary>
    public IReadOnlyList<long>? Rules { get; init; }
}

/// <summary>A metric that must not become worse than in the control.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record GuardRail
{
    /// <summary>
    /// The response shares, where higher is worse, followed by the per-visitor means, where lower is worse.
    /// </summary>
    public static IReadOnlyList<string> Names { get; } =
        ["emptyShare", "slowShare", "degradedShare", .. VisitorMetrics.Names];

    /// <summary>emptyShare, slowShare, degradedShare, click, cart, buy or revenue.</summary>
    [Required]
    public string Metric { get; init; } = string.Empty;

    /// <summary>The degradation that is still acceptable, in the metric's unit. The default is 0.</summary>
    public double Tolerance { get; init; }

    [JsonIgnore]
    public bool HigherIsWorse => !VisitorMetrics.Names.Contains(Metric);
}

/// <summary>The metrics that are measured per visitor.</summary>
internal static class VisitorMetrics
{
    public static IReadOnlyList<string> Names { get; } = ["click", "cart", "buy", "revenue"];
}

/// <summary>An experiment with its state.</summary>
internal sealed record Experiment
{
    /// <summary>The number that identifies the experiment in recommendation IDs.</summary>
    public required int Number { get; init; }

    public required string Name { get; init; }

    /// <summary>The version, which increases with every change.</summary>
    public required int Version { get; init; }

    /// <summary>The state: draft, running or stopped.</summary>
    public required string State { get; init; }

    public required ExperimentPlan Plan { get; init; }

    /// <summary>The arms that a guard-rail stopped. Their visitors get the control and are not counted.</summary>
    public required IReadOnlyList<string> StoppedArms { get; init; }

    /// <summary>The arm that was chosen when the experiment was stopped, or null if none was.</summary>
    public string? Winner { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? StoppedAt { get; init; }

    public required string ChangedBy { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}

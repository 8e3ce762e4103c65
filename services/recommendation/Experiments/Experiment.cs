using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Experiments;

/// <summary>One way to fill the placement.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ArmPlan
{
    [Required]
    public string Name { get; init; } = string.Empty;

    /// <summary>Share of the visitors who take part, relative to the other arms. Default 1.</summary>
    public double Weight { get; init; } = 1;

    /// <summary>How the placement is filled; null: as it is set.</summary>
    public PlacementSettings? Settings { get; init; }

    /// <summary>
    /// Numbers of the rules that hold in this arm, drafts too; empty: none; null: those that are active. Rules that are
    /// retired or expire meanwhile end here as well.
    /// </summary>
    public IReadOnlyList<long>? Rules { get; init; }
}

/// <summary>What must not become worse than in the control.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record GuardRail
{
    /// <summary>Shares of answers, where more is worse; then means of visitors, where less is worse.</summary>
    public static IReadOnlyList<string> Names { get; } =
        ["emptyShare", "slowShare", "degradedShare", .. VisitorMetrics.Names];

    /// <summary>emptyShare, slowShare, degradedShare, click, cart, buy or revenue.</summary>
    [Required]
    public string Metric { get; init; } = string.Empty;

    /// <summary>How much worse, in the metric's own unit, is still borne. Default 0.</summary>
    public double Tolerance { get; init; }

    [JsonIgnore]
    public bool MoreIsWorse => !VisitorMetrics.Names.Contains(Metric);
}

/// <summary>What is measured of a visitor.</summary>
internal static class VisitorMetrics
{
    public static IReadOnlyList<string> Names { get; } = ["click", "cart", "buy", "revenue"];
}

/// <summary>An experiment with its state.</summary>
internal sealed record Experiment
{
    /// <summary>In ids of answers.</summary>
    public required int Number { get; init; }

    public required string Name { get; init; }

    /// <summary>The version, which increases with every change.</summary>
    public required int Version { get; init; }

    /// <summary>draft, running or stopped.</summary>
    public required string State { get; init; }

    public required ExperimentPlan Plan { get; init; }

    /// <summary>Arms that a guard-rail stopped: their visitors get the control, uncounted.</summary>
    public required IReadOnlyList<string> StoppedArms { get; init; }

    /// <summary>Arm that was chosen at the end; null if none was.</summary>
    public string? Winner { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? StoppedAt { get; init; }

    public required string ChangedBy { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}

using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Api.Recommendation;

/// <summary>An experiment with its state.</summary>
public sealed record Experiment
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

/// <summary>The definition of an experiment, which compares ways to fill a placement.</summary>
/// <example>
/// {"placement": "home", "owner": "merchandising", "metric": "click", "arms": [{"name": "control"},
///  {"name": "trending", "settings": {"sources": ["trending", "popular"]}}]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ExperimentPlan
{
    /// <summary>The placement whose visitors take part.</summary>
    [Required]
    public string Placement { get; set; } = string.Empty;

    /// <summary>The person or team responsible for the experiment.</summary>
    [Required]
    public string Owner { get; set; } = string.Empty;

    /// <summary>The hypothesis, in one sentence.</summary>
    public string? Hypothesis { get; set; }

    /// <summary>
    /// The share of the placement's visitors who take part, greater than 0 and at most 1. The default is 1.
    /// </summary>
    public double Share { get; set; } = 1;

    /// <summary>The arms, from 2 to 8. The first is the control.</summary>
    [Required]
    public IReadOnlyList<ArmPlan> Arms { get; set => field = value ?? []; } = [];

    /// <summary>
    /// The primary metric: click, cart or buy (share of visitors), or revenue (per visitor). The default is click.
    /// </summary>
    public string Metric { get; set; } = "click";

    /// <summary>
    /// How long outcomes count after a visitor's first response, from 0.0003 to 720 hours. The default is 24.
    /// </summary>
    public double WindowHours { get; set; } = 24;

    /// <summary>
    /// The probability of a false positive over the entire experiment, from 0.001 to 0.2. The default is 0.05.
    /// </summary>
    public double Alpha { get; set; } = 0.05;

    /// <summary>
    /// The number of visitors that the interval is optimised for. It is valid at any number. The default is 10,000.
    /// </summary>
    public int PlannedVisitors { get; set; } = 10_000;

    /// <summary>The metrics that must not become worse. An arm that violates one is stopped.</summary>
    public IReadOnlyList<GuardRail> GuardRails { get; set => field = value ?? []; } = [];

    /// <summary>The distinct rules that the arms refer to.</summary>
    [JsonIgnore]
    public IEnumerable<long> NamedRules => Arms.SelectMany(arm => arm.Rules ?? []).Distinct();
}

/// <summary>The definition of an arm, which is one way to fill the placement.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ArmPlan
{
    [Required]
    public string Name { get; set; } = string.Empty;

    /// <summary>The arm's share of participating visitors, relative to the other arms. The default is 1.</summary>
    public double Weight { get; set; } = 1;

    /// <summary>The placement settings for this arm, or null to use the current ones.</summary>
    public PlacementSettings? Settings { get; set; }

    /// <summary>
    /// The numbers of the rules that apply in this arm, including drafts. An empty list applies no rules, and null
    /// applies the active ones. A rule that is retired or expires also stops applying here.
    /// </summary>
    public IReadOnlyList<long>? Rules { get; set; }
}

/// <summary>A metric that must not become worse than in the control.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record GuardRail
{
    /// <summary>
    /// The response shares, where higher is worse, followed by the per-visitor means, where lower is worse.
    /// </summary>
    public static IReadOnlyList<string> Names { get; } =
        ["emptyShare", "slowShare", "degradedShare", .. VisitorMetrics.Names];

    /// <summary>emptyShare, slowShare, degradedShare, click, cart, buy or revenue.</summary>
    [Required]
    public string Metric { get; set; } = string.Empty;

    /// <summary>The degradation that is still acceptable, in the metric's unit. The default is 0.</summary>
    public double Tolerance { get; set; }

    [JsonIgnore]
    public bool HigherIsWorse => !VisitorMetrics.Names.Contains(Metric);
}

/// <summary>The metrics that are measured per visitor.</summary>
public static class VisitorMetrics
{
    public static IReadOnlyList<string> Names { get; } = ["click", "cart", "buy", "revenue"];
}

/// <summary>The settings of the standing control group.</summary>
/// <example>{"share": 0.05, "shows": "bestsellers"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ControlGroupSettings
{
    public const string Nothing = "nothing";
    public const string Bestsellers = "bestsellers";

    /// <summary>The share of visitors in the group, from 0.01 to 0.5, or 0 if it is off.</summary>
    public required double Share { get; init; }

    /// <summary>What the group sees: nothing or bestsellers. The default is nothing.</summary>
    public string Shows { get; init => field = value ?? Nothing; } = Nothing;

    /// <summary>When the group was drawn, or null if it is off. A request cannot change it.</summary>
    public DateTimeOffset? StartedAt { get; init; }
}

using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Settings;

namespace Ecom.Recommendation.Experiments;

/// <summary>A comparison of ways to fill a placement, as it is sent and stored.</summary>
/// <example>
/// {"placement": "home", "owner": "merchandising", "metric": "click", "arms": [{"name": "control"},
///  {"name": "trending", "settings": {"sources": ["trending", "popular"]}}]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ExperimentPlan
{
    private const int MostArms = 8;

    /// <summary>Placement whose visitors take part.</summary>
    [Required]
    public string Placement { get; init; } = string.Empty;

    /// <summary>Who is responsible for it.</summary>
    [Required]
    public string Owner { get; init; } = string.Empty;

    /// <summary>What is believed, in a sentence.</summary>
    public string? Hypothesis { get; init; }

    /// <summary>Share of the placement's visitors that take part, above 0 to 1. Default 1.</summary>
    public double Share { get; init; } = 1;

    /// <summary>2 to 8 arms; the first is the control.</summary>
    [Required]
    public IReadOnlyList<ArmPlan> Arms { get; init => field = value ?? []; } = [];

    /// <summary>What decides: click, cart, buy (share of visitors) or revenue (a visitor). Default click.</summary>
    public string Metric { get; init; } = "click";

    /// <summary>Outcomes count this long after a visitor's first answer, 0.0003 to 720 hours. Default 24.</summary>
    public double WindowHours { get; init; } = 24;

    /// <summary>Probability of ever deciding for a difference that is none, 0.001 to 0.2. Default 0.05.</summary>
    public double Alpha { get; init; } = 0.05;

    /// <summary>Visitors at which the interval is to be narrowest. Default 10,000. It holds at any number.</summary>
    public int PlannedVisitors { get; init; } = 10_000;

    /// <summary>What must not become worse: an arm for which it does is stopped.</summary>
    public IReadOnlyList<GuardRail> GuardRails { get; init => field = value ?? []; } = [];

    /// <summary>All rules that arms name, each once.</summary>
    [JsonIgnore]
    public IEnumerable<long> NamedRules => Arms.SelectMany(arm => arm.Rules ?? []).Distinct();

    /// <summary>What is wrong, by JSON path; empty when nothing is.</summary>
    /// <param name="longestAnswer">Most products that one answer may hold.</param>
    public Dictionary<string, string[]> Check(int longestAnswer)
    {
        var errors = new Dictionary<string, string[]>();
        errors.CheckText("placement", Placement);
        errors.CheckText("owner", Owner);
        errors.CheckRange("share", Share, double.Epsilon, 1);
        errors.CheckRange("windowHours", WindowHours, 0.0003, 720);
        errors.CheckRange("alpha", Alpha, 0.001, 0.2);
        errors.CheckRange("plannedVisitors", PlannedVisitors, 200, 1e9);
        if (!VisitorMetrics.Names.Contains(Metric))
        {
            errors["metric"] = [$"One of: {string.Join(", ", VisitorMetrics.Names)}."];
        }

        CheckArms(errors, longestAnswer);
        foreach (var (index, rail) in GuardRails.Index())
        {
            if (!GuardRail.Names.Contains(rail.Metric))
            {
                errors[$"guardRails[{index}].metric"] = [$"One of: {string.Join(", ", GuardRail.Names)}."];
            }

            errors.CheckRange($"guardRails[{index}].tolerance", rail.Tolerance, 0, 1e9);
        }

        return errors;
    }

    private void CheckArms(Dictionary<string, string[]> errors, int longestAnswer)
    {
        if (Arms.Count is < 2 or > MostArms)
        {
            errors["arms"] = [$"2 to {MostArms} arms, the control first."];
        }

        foreach (var (index, arm) in Arms.Index())
        {
            errors.CheckText($"arms[{index}].name", arm.Name);
            errors.CheckRange($"arms[{index}].weight", arm.Weight, 0.001, 1_000);
            if (Arms.Take(index).Any(other => other.Name == arm.Name))
            {
                errors[$"arms[{index}].name"] = [$"\"{arm.Name}\" is listed twice."];
            }

            if (arm.Rules is { } rules && (rules.Count > RuleSet.MostRules || rules.Distinct().Count() < rules.Count))
            {
                errors[$"arms[{index}].rules"] = [$"At most {RuleSet.MostRules} numbers, each once."];
            }

            foreach (var (path, reasons) in arm.Settings?.Check(longestAnswer) ?? [])
            {
                errors[$"arms[{index}].settings.{path}"] = reasons;
            }
        }
    }
}

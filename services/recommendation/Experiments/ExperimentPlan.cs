using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Rules;

namespace Ecom.Recommendation.Experiments;

/// <summary>The definition of an experiment, which compares ways to fill a placement.</summary>
/// <example>
/// {"placement": "home", "owner": "merchandising", "metric": "click", "arms": [{"name": "control"},
///  {"name": "trending", "settings": {"sources": ["trending", "popular"]}}]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ExperimentPlan
{
    private const int MaxArms = 8;

    /// <summary>The placement whose visitors take part.</summary>
    [Required]
    public string Placement { get; init; } = string.Empty;

    /// <summary>The person or team responsible for the experiment.</summary>
    [Required]
    public string Owner { get; init; } = string.Empty;

    /// <summary>The hypothesis, in one sentence.</summary>
    public string? Hypothesis { get; init; }

    /// <summary>
    /// The share of the placement's visitors who take part, greater than 0 and at most 1. The default is 1.
    /// </summary>
    public double Share { get; init; } = 1;

    /// <summary>The arms, from 2 to 8. The first is the control.</summary>
    [Required]
    public IReadOnlyList<ArmPlan> Arms { get; init => field = value ?? []; } = [];

    /// <summary>
    /// The primary metric: click, cart or buy (share of visitors), or revenue (per visitor). The default is click.
    /// </summary>
    public string Metric { get; init; } = "click";

    /// <summary>
    /// How long outcomes count after a visitor's first response, from 0.0003 to 720 hours. The default is 24.
    /// </summary>
    public double WindowHours { get; init; } = 24;

    /// <summary>
    /// The probability of a false positive over the entire experiment, from 0.001 to 0.2. The default is 0.05.
    /// </summary>
    public double Alpha { get; init; } = 0.05;

    /// <summary>
    /// The number of visitors that the interval is optimised for. It is valid at any number. The default is 10,000.
    /// </summary>
    public int PlannedVisitors { get; init; } = 10_000;

    /// <summary>The metrics that must not become worse. An arm that violates one is stopped.</summary>
    public IReadOnlyList<GuardRail> GuardRails { get; init => field = value ?? []; } = [];

    /// <summary>The distinct rules that the arms refer to.</summary>
    [JsonIgnore]
    public IEnumerable<long> NamedRules => Arms.SelectMany(arm => arm.Rules ?? []).Distinct();

    /// <summary>Returns the validation errors by JSON path.</summary>
    /// <param name="maxCount">The maximum number of products in a response.</param>
    /// <param name="currency">The currency of prices, or null if it is unknown.</param>
    public Dictionary<string, string[]> Validate(int maxCount, string? currency = null)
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

        ValidateArms(errors, maxCount, currency);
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

    private void ValidateArms(Dictionary<string, string[]> errors, int maxCount, string? currency)
    {
        if (Arms.Count is < 2 or > MaxArms)
        {
            errors["arms"] = [$"2 to {MaxArms} arms, the control first."];
        }

        foreach (var (index, arm) in Arms.Index())
        {
            errors.CheckText($"arms[{index}].name", arm.Name);
            errors.CheckRange($"arms[{index}].weight", arm.Weight, 0.001, 1_000);
            if (Arms.Take(index).Any(other => other.Name == arm.Name))
            {
                errors[$"arms[{index}].name"] = [$"\"{arm.Name}\" is listed twice."];
            }

            if (arm.Rules is { } rules && (rules.Count > RuleSet.MaxRules || rules.Distinct().Count() < rules.Count))
            {
                errors[$"arms[{index}].rules"] = [$"At most {RuleSet.MaxRules} numbers, each once."];
            }

            foreach (var (path, reasons) in arm.Settings?.Validate(maxCount, currency) ?? [])
            {
                errors[$"arms[{index}].settings.{path}"] = reasons;
            }
        }
    }
}

using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Rules;
using Npgsql;

namespace Ecom.Recommendation.Experiments;

/// <summary>Ends an experiment and gives its placement the settings and rules of one arm, in one transaction.</summary>
internal sealed class WinnerStore(
    ChangeStore changes, ExperimentStore experiments, PlacementStore placements, RuleStore rules, TimeProvider clock)
{
    /// <returns>Why nothing was changed, or null if the arm was applied.</returns>
    public Task<string?> ApplyAsync(Experiment experiment, ArmPlan arm, string who, CancellationToken cancellation) =>
        changes.RunAsync(connection => ApplyAsync(connection, experiment, arm, who, cancellation), cancellation);

    private async Task<string?> ApplyAsync(
        NpgsqlConnection connection, Experiment experiment, ArmPlan arm, string who, CancellationToken cancellation)
    {
        var placement = experiment.Plan.Placement;
        if (await PlacementStore.FindAsync(connection, placement, cancellation) is null)
        {
            return $"The placement {placement} has been deleted.";
        }

        var byState = (await RuleStore.ReadWithActiveAsync(connection, [.. arm.Rules ?? []], cancellation))
            .Where(rule => rule.Plan.ExpiresAt > clock.GetUtcNow())
            .ToLookup(rule => rule.State);
        Rule[] added = [.. byState["draft"]];
        var removed = byState["active"]
            .Where(rule => rule.Plan.AppliesTo(placement) && arm.Rules?.Contains(rule.Number) == false)
            .ToArray();
        if (added.Concat(removed).FirstOrDefault(rule => !rule.Plan.Placements.SequenceEqual([placement])) is { } wide)
        {
            return $"The rule \"{wide.Plan.Title}\" applies to other placements too. "
                + $"{(wide.State == "draft" ? "Activate" : "Retire")} it yourself, then try again.";
        }

        if (byState["active"].Count() + added.Length - removed.Length > RuleSet.MaxRules)
        {
            return $"At most {RuleSet.MaxRules} rules can be active. Retire one that is no longer needed.";
        }

        if (!await experiments.ConcludeAsync(connection, experiment.Name, arm.Name, who, cancellation))
        {
            return "Another experiment runs on this placement: stop it first.";
        }

        if (arm.Settings is { } settings)
        {
            await placements.PutAsync(connection, placement, settings, expected: null, who, cancellation);
        }

        foreach (var rule in added)
        {
            await rules.MoveAsync(connection, rule.Number, "draft", "active", "activated", who, cancellation);
        }

        foreach (var rule in removed)
        {
            await rules.MoveAsync(connection, rule.Number, "active", "retired", "retired", who, cancellation);
        }

        return null;
    }
}

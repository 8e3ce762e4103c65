using Ecom.Algorithms.Evaluation;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Rules;

namespace Ecom.Recommendation.Merchandising;

/// <summary>Estimates the click rate of other settings from responses with exploration.</summary>
internal static class OffPolicyEstimator
{
    private const double MinEffectiveSize = 100;
    private const double MinSupport = 0.7;
    private const double MaxWeight = 1_000;
    private const double NormalQuantile = 1.96;

    /// <summary>Computes the estimate, or the reason why there is none.</summary>
    /// <param name="samples">The placement's sampled responses.</param>
    /// <param name="current">The placement's current settings.</param>
    /// <param name="target">The placement settings to evaluate.</param>
    /// <param name="rules">The rules to evaluate.</param>
    /// <param name="catalogue">The current products.</param>
    /// <param name="now">The time used to check rule expiry.</param>
    public static OffPolicyEstimation Compute(
        IReadOnlyList<ResponseSample> samples,
        Placement current,
        Placement target,
        RuleSet rules,
        Catalogue catalogue,
        DateTimeOffset now)
    {
        var usable = samples.Where(sample => sample.Propensities?.Length == sample.Shown.Length).ToArray();
        var decisions = usable
            .SelectMany(sample => GetDecisions(sample, Reranked(sample, target), rules, catalogue, now))
            .ToArray();
        var found = OffPolicy.Estimate(decisions, MaxWeight);
        return new OffPolicyEstimation
        {
            Answers = usable.Length,
            Decisions = decisions.Length,
            LoggedClickRate = found.Logged,
            ClickRate = found.Snips,
            Low = Math.Max(0, found.Snips - (NormalQuantile * found.StandardError)),
            High = Math.Min(1, found.Snips + (NormalQuantile * found.StandardError)),
            UnnormalisedClickRate = found.Ips,
            EffectiveSize = found.EffectiveSize,
            Support = found.MeanWeight,
            Refusal = target.Filter?.Text != current.Filter?.Text
                ? "The effect of another filter cannot be estimated: run an experiment instead."
                : target.Mix && !(current.Mix && target.Sources.SequenceEqual(current.Sources))
                ? "The effect of another mix of lists cannot be estimated: run an experiment instead."
                : FindProblem(samples, usable.Length, target.Sources.Except(current.Chain), found),
        };
    }

    private static string? FindProblem(
        IReadOnlyList<ResponseSample> samples, int usable, IEnumerable<ListSource> unknown, OffPolicyEstimate found)
    {
        var logged = samples.SelectMany(sample => sample.Sources).ToHashSet();
        var missing = unknown.Select(PlacementSources.GetName).Where(name => !logged.Contains(name)).ToArray();
        if (usable == 0)
        {
            return "Last week's responses had no exploration, so nothing can be estimated from them. "
                + "Set the placement's exploration to 0.05 and try again in a few days.";
        }

        if (missing.Length > 0)
        {
            return $"There are no data for {string.Join(", ", missing)}: run an experiment instead.";
        }

        if (found.EffectiveSize < MinEffectiveSize)
        {
            return FormattableString.Invariant(
                $"The sample is worth only {found.EffectiveSize:0} positions; {MinEffectiveSize} are needed.");
        }

        return found.MeanWeight is < MinSupport or > (1 / MinSupport)
            ? FormattableString.Invariant(
                $"The data cover only {found.MeanWeight:0.00} of it: most of these products were never shown.")
            : null;
    }

    private static IEnumerable<LoggedDecision> GetDecisions(
        ResponseSample sample, ResponseSample reranked, RuleSet rules, Catalogue catalogue, DateTimeOffset now)
    {
        var target = RuleSimulator.Replay(rules, reranked, catalogue, now);
        for (var position = 0; position < sample.Shown.Length; position++)
        {
            var product = sample.Shown[position];
            yield return new LoggedDecision(
                sample.Clicked.Select(catalogue.GetGroupId).Contains(catalogue.GetGroupId(product)) ? 1 : 0,
                sample.Propensities![position],
                position < target.Length && target[position] == product ? 1 : 0);
        }
    }

    // Orders the candidates by the evaluated placement's lists and drops those from other lists.
    private static ResponseSample Reranked(ResponseSample sample, Placement target)
    {
        var order = target.Chain.Append(ListSource.Catalogue).Select(PlacementSources.GetName).Distinct().ToList();

        // The sources of a mix keep their logged order.
        var lastMixed = target.Mix ? target.Sources.Count - 1 : 0;
        return sample with
        {
            Candidates =
            [
                .. sample.Candidates.Zip(sample.Sources)
                    .Where(pair => order.Contains(pair.Second))
                    .OrderBy(pair => Math.Max(order.IndexOf(pair.Second), lastMixed))
                    .Select(pair => pair.First),
            ],
        };
    }
}

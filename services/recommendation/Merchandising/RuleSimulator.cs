using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Serving;

namespace Ecom.Recommendation.Merchandising;

/// <summary>Replays sampled responses with and without a rule.</summary>
internal static class RuleSimulator
{
    private const int MaxProducts = 20;
    private const int MaxExamples = 5;

    /// <summary>
    /// Replays each response on the current catalogue, first with the active rules and then with the given rule added.
    /// </summary>
    public static RuleSimulation Run(
        Rule rule,
        IReadOnlyList<Rule> active,
        IReadOnlyList<ResponseSample> samples,
        Catalogue catalogue,
        DateTimeOffset now)
    {
        var others = active.Where(one => one.Number != rule.Number && one.IsActiveAt(now)).ToArray();
        var sets = SetsByPlacement(rule, others, samples, catalogue);
        var (gained, lost) = (new List<string>(), new List<string>());
        var examples = new List<RuleExample>();
        var (changed, clicksLost) = (0, 0);
        foreach (var sample in samples)
        {
            var before = Replay(sets[sample.Placement].Without, sample, catalogue, now);
            var after = Replay(sets[sample.Placement].With, sample, catalogue, now);
            if (before.SequenceEqual(after))
            {
                continue;
            }

            changed++;
            gained.AddRange(after.Except(before));
            lost.AddRange(before.Except(after));
            clicksLost += sample.Clicked.Select(catalogue.GetGroupId)
                .Intersect(before.Select(catalogue.GetGroupId)).Except(after.Select(catalogue.GetGroupId)).Count();
            if (examples.Count < MaxExamples)
            {
                examples.Add(CreateExample(sample, before, after));
            }
        }

        return new RuleSimulation
        {
            Answers = samples.Count,
            Changed = changed,
            Gained = Top(gained),
            Lost = Top(lost),
            ClicksLost = clicksLost,
            Examples = examples,
            Conflicts = [.. others.SelectMany(other => FindConflicts(rule, other, samples, catalogue))],
        };
    }

    /// <summary>Returns the products that a response would have contained under a set of rules.</summary>
    public static string[] Replay(RuleSet rules, ResponseSample sample, Catalogue catalogue, DateTimeOffset now)
    {
        rules = rules.ForPage(sample.Page, catalogue);
        var choice = new VariantChoice(rules, sample.IsKnown, now, filter: null);
        var injected = rules.GetInjected(sample.IsKnown, now)
            .Select(id => catalogue.Find(id) is { IsVariant: false } group ? choice.FindAny(group)?.Product.Id : id)
            .OfType<string>().Where(catalogue.CanBeShown);
        RuleCandidate[] candidates =
        [
            .. sample.Candidates.UnionBy(injected, catalogue.GetGroupId).Select(Choose)
                .Select(id => new RuleCandidate(id, catalogue.Find(id)?.Facts.Master)),
        ];
        var places = new int[Math.Min(sample.Shown.Length, candidates.Length)];
        var placed = rules.Arrange(candidates, sample.IsKnown, now, places);
        return [.. places.Take(placed).Select(at => candidates[at].ProductId)];

        // The logged variant stays unless the rules prefer another.
        string Choose(string id) =>
            catalogue.Find(id) is { } logged && choice.FindAny(logged.Group) is var (other, facts)
                && rules.GetPreference(other, facts, sample.IsKnown, now)
                > rules.GetPreference(logged, logged.Facts, sample.IsKnown, now)
                ? other.Id
                : id;
    }

    private static Dictionary<string, (RuleSet Without, RuleSet With)> SetsByPlacement(
        Rule rule, Rule[] others, IReadOnlyList<ResponseSample> samples, Catalogue catalogue) =>
        samples.Select(sample => sample.Placement).Distinct().ToDictionary(
            placement => placement,
            placement => (
                Without: RuleSet.Compile(others, placement, catalogue.Sent),
                With: RuleSet.Compile([.. others, rule], placement, catalogue.Sent)));

    private static RuleExample CreateExample(ResponseSample sample, string[] before, string[] after) => new()
    {
        RecommendationId = sample.AnswerId,
        Placement = sample.Placement,
        Before = before,
        After = after,
    };

    private static ProductCount[] Top(List<string> products) =>
        [.. products.CountBy(product => product)
            .OrderByDescending(pair => pair.Value)
            .ThenBy(pair => pair.Key, StringComparer.Ordinal)
            .Take(MaxProducts)
            .Select(pair => new ProductCount { ProductId = pair.Key, Answers = pair.Value })];

    private static IEnumerable<string> FindConflicts(
        Rule rule, Rule other, IReadOnlyList<ResponseSample> samples, Catalogue catalogue)
    {
        var (mine, theirs) = (rule.Plan, other.Plan);
        if (mine.Placements.Count > 0 && theirs.Placements.Count > 0
            && !mine.Placements.Intersect(theirs.Placements).Any())
        {
            yield break;
        }

        // Rules for certain pages meet only where both apply.
        var first = RuleSet.Compile([rule], AnyPlacement(mine));
        var second = RuleSet.Compile([other], AnyPlacement(theirs));
        var shared = samples.Select(sample => sample.Page).Prepend([])
            .Concat(new[] { mine, theirs }.SelectMany(plan => plan.When.Page?.Products ?? [], (_, id) => new[] { id }))
            .FirstOrDefault(ids => !first.ForPage(ids, catalogue).IsEmpty && !second.ForPage(ids, catalogue).IsEmpty);
        if (shared is null)
        {
            yield break;
        }

        (first, second) = (first.ForPage(shared, catalogue), second.ForPage(shared, catalogue));
        if (mine.Pin is { } position && position == theirs.Pin)
        {
            var wins = mine.Priority > theirs.Priority ? "this rule" : $"rule {other.Number}";
            yield return $"Rule {other.Number} ({theirs.Title}) wants position {position} too: {wins} gets it.";
        }

        if (mine.Effect == theirs.Effect && (mine.Effect != "boost" || (mine.Boost > 1) == (theirs.Boost > 1)))
        {
            yield break;
        }

        var both = samples.SelectMany(sample => sample.Candidates).Concat(mine.When.Products).Distinct()
            .Select(id => new RuleCandidate(id, catalogue.Find(id)?.Facts.Master))
            .FirstOrDefault(candidate =>
                first.Explain(candidate, true, DateTimeOffset.MinValue).Any()
                && second.Explain(candidate, true, DateTimeOffset.MinValue).Any());
        if (both.ProductId is not null)
        {
            yield return $"Rule {other.Number} ({theirs.Title}) says {theirs.Effect} of {both.ProductId}, "
                + $"this one {mine.Effect}.";
        }
    }

    private static string AnyPlacement(RulePlan plan) => plan.Placements.Count > 0 ? plan.Placements[0] : string.Empty;
}

using Ecom.Profiling.Algorithms.Association;

namespace Ecom.Profiling.Rules;

/// <summary>Mines pairs of variant groups, so that sizes and colours neither dilute nor repeat a rule.</summary>
internal sealed class GroupRules(RuleBaskets bought, IReadOnlyDictionary<string, RuleProduct> products)
{
    private const int MaxRules = 2_000;
    private const double MaxPValue = 0.05;

    private readonly RuleBaskets _groups =
        bought.Replace(RuleItems.Groups, id => products.GetValueOrDefault(id)?.GroupId ?? id);

    /// <summary>Returns the rules of a segment, or of the shop for null, that are unlikely to be chance.</summary>
    public IEnumerable<MinedRule> Mine(string? segment, int minCount, double confidence, CancellationToken cancellation)
    {
        var baskets = _groups.ForSegment(segment).Select(basket => new PairCase(basket, basket));
        var found = PairRules.Find(baskets, new PairRuleOptions { MinimumCount = minCount }, cancellation);

        // A pair that never occurred had its chance too.
        var tried = _groups.ItemCount * (_groups.ItemCount - 1L) / 2;
        return found.Rules.Where(rule => rule.Confidence >= confidence)
            .Select(rule => _groups.ToRule(rule, RuleSource.Exact, tried, segment))
            .Where(rule => rule.PValue <= MaxPValue)
            .OrderByDescending(rule => rule.GetEvidence()).Take(MaxRules)
            .OrderByDescending(rule => rule.Confidence).ThenByDescending(rule => rule.Lift);
    }
}

using Ecom.Profiling.Algorithms.Association;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Rules;

/// <summary>The result of a mining run.</summary>
internal sealed record MinedRules
{
    /// <summary>
    /// The rules of each source, best first and starting with the exact ones, followed by the segment, category
    /// and group rules.
    /// </summary>
    public required IReadOnlyList<MinedRule> Rules { get; init; }

    /// <summary>The minimum number of baskets that an item set needed.</summary>
    public required int MinimumBaskets { get; init; }

    /// <summary>
    /// Whether the configured support gave too many item sets or rules, so that a higher one was used.
    /// </summary>
    public required bool LimitReached { get; init; }
}

/// <summary>Mines product and category rules from orders.</summary>
internal sealed class RuleMiner(IOptions<ProfilingOptions> options)
{
    // The maximum number of products in a rule, counting both sides.
    private const int MaxItemSetSize = 10;

    // Rules from purchase histories are added only for products with fewer basket rules than this.
    private const int EnoughRules = 10;
    private const int PairsPerCustomerRule = 5;

    /// <summary>Mines the rules of the whole shop and of each segment.</summary>
    /// <param name="orders">The orders.</param>
    /// <param name="products">The details of the ordered products, by id.</param>
    /// <param name="cancellation">Stops the search.</param>
    public MinedRules Mine(
        IReadOnlyList<PlacedOrder> orders,
        IReadOnlyDictionary<string, RuleProduct> products,
        CancellationToken cancellation)
    {
        var bought = new RuleBaskets(orders);
        string[] segments = [.. orders.SelectMany(order => order.Segments).Distinct().Order(StringComparer.Ordinal)];
        var groups = new GroupRules(bought, products);
        var minCount = GetMinCount(bought.All.Length);
        var learnt = BasketRules.Learn(bought.All, CreateOptions(minCount), cancellation);
        return new MinedRules
        {
            Rules =
            [
                .. learnt.Exact.Select(rule => bought.ToRule(rule, RuleSource.Exact, learnt.Tried)),
                .. learnt.Pairs.Select(rule => bought.ToRule(rule, RuleSource.Pair, learnt.PairsTried)),
                .. MineHistories(orders, bought, learnt, cancellation),
                .. MineSegments(bought, segments, learnt.MinimumCount, cancellation),
                .. new CategoryRules(bought, products).Mine(
                    [null, .. segments], options.Value.MinimumBaskets, options.Value.MinimumConfidence, cancellation),
                .. segments.Prepend(null).SelectMany(segment =>
                    groups.Mine(segment, options.Value.MinimumBaskets, options.Value.MinimumConfidence, cancellation)),
            ],
            MinimumBaskets = learnt.MinimumCount,
            LimitReached = options.Value.MinimumSupport is not null && learnt.MinimumCount > minCount,
        };
    }

    // Mines what the same customers buy, both at any time and soon after an order.
    private IEnumerable<MinedRule> MineHistories(
        IReadOnlyList<PlacedOrder> orders, RuleBaskets bought, BasketRules learnt, CancellationToken cancellation)
    {
        var known = learnt.Exact.Concat(learnt.Pairs).Where(rule => rule.Antecedent.Length == 1)
            .CountBy(rule => rule.Antecedent[0]).ToDictionary();
        var histories = CustomerOrders.Create(orders, bought.All);
        var shared = PairRules.Find(
            histories.ByCustomer(), new PairRuleOptions { PerItem = PairsPerCustomerRule }, cancellation);
        var later = PairRules.Find(
            histories.Later(),
            new PairRuleOptions
            {
                MinimumCount = options.Value.MinimumBaskets,
                PerItem = PairsPerCustomerRule,
                WithItself = true,
            },
            cancellation);
        return shared.Rules.Where(rule => known.GetValueOrDefault(rule.Antecedent[0]) < EnoughRules)
            .Select(rule => bought.ToRule(rule, RuleSource.Customers, shared.Tried))
            .Concat(later.Rules.OrderByDescending(rule => rule.Confidence).ThenByDescending(rule => rule.Lift)
                .Select(rule => bought.ToRule(rule, RuleSource.Later, later.Tried)));
    }

    // The segments share one set of limits, so rules and work do not grow with their number. Item sets too rare for the
    // shop-wide rules are skipped, because a low threshold is the most expensive to search.
    private IEnumerable<MinedRule> MineSegments(
        RuleBaskets bought, string[] segments, int shopMinCount, CancellationToken cancellation) =>
        segments.SelectMany(segment =>
        {
            var baskets = bought.ForSegment(segment);
            var minCount = (int)((long)shopMinCount * baskets.Length / bought.All.Length);
            var limits = CreateOptions(Math.Max(minCount, GetMinCount(baskets.Length)));
            var learnt = BasketRules.Learn(
                baskets,
                limits with
                {
                    MaximumItemSets = Math.Max(1, limits.MaximumItemSets / segments.Length),
                    MaximumRules = limits.MaximumRules / segments.Length,
                    MaximumPairs = 0,
                },
                cancellation);
            return learnt.Exact.Select(rule => bought.ToRule(rule, RuleSource.Exact, learnt.Tried, segment));
        });

    private BasketRuleOptions CreateOptions(int minCount) => new()
    {
        MinimumCount = minCount,
        MinimumConfidence = options.Value.MinimumConfidence,
        MaximumLength = MaxItemSetSize,
    };

    private int GetMinCount(int baskets) => Math.Max(
        options.Value.MinimumBaskets,
        options.Value.MinimumSupport is { } share ? ItemSetOptions.SupportToCount(share, baskets) : 0);
}

using Ecom.Algorithms.Association;
using Ecom.Profiling.Storage;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Rules;

/// <summary>What a pass found.</summary>
internal sealed record MinedRules
{
    /// <summary>Those of each source best first, exact ones before the others; then those of segments and between
    /// categories.</summary>
    public required IReadOnlyList<MinedRule> Rules { get; init; }

    /// <summary>Baskets that a set had to be in.</summary>
    public required int MinimumBaskets { get; init; }

    /// <summary>The share that was set gave too many item sets or rules, and a larger one was taken.</summary>
    public required bool LimitReached { get; init; }
}

/// <summary>From orders to rules about products and categories.</summary>
internal sealed class RuleMiner(IOptions<ProfilingOptions> options)
{
    // Rules of customers help only where baskets say little.
    private const int Enough = 10;
    private const int PairsPerCustomerRule = 5;

    /// <summary>Mines the rules of the whole shop and of each segment.</summary>
    /// <param name="orders">The orders.</param>
    /// <param name="products">What is known of their products, by id.</param>
    /// <param name="cancellation">Stops the search.</param>
    public MinedRules Mine(
        IReadOnlyList<PlacedOrder> orders,
        IReadOnlyDictionary<string, RuleProduct> products,
        CancellationToken cancellation)
    {
        var bought = new RuleBaskets(orders);
        string[] segments = [.. orders.SelectMany(order => order.Segments).Distinct().Order(StringComparer.Ordinal)];
        var least = LeastOf(bought.All.Length);
        var learnt = BasketRules.Learn(bought.All, OptionsFor(least), cancellation);
        return new MinedRules
        {
            Rules =
            [
                .. learnt.Exact.Select(rule => bought.Name(rule, RuleSource.Exact, learnt.Tried)),
                .. learnt.Pairs.Select(rule => bought.Name(rule, RuleSource.Pair, learnt.PairsTried)),
                .. MineHistories(orders, bought, learnt, cancellation),
                .. MineSegments(bought, segments, learnt.MinimumCount, cancellation),
                .. new CategoryRules(bought, products).Mine(
                    [null, .. segments], options.Value.MinimumBaskets, options.Value.MinimumConfidence, cancellation),
            ],
            MinimumBaskets = learnt.MinimumCount,
            LimitReached = options.Value.MinimumSupport is not null && learnt.MinimumCount > least,
        };
    }

    // What the same customers buy, at any time and later.
    private IEnumerable<MinedRule> MineHistories(
        IReadOnlyList<PlacedOrder> orders, RuleBaskets bought, BasketRules learnt, CancellationToken cancellation)
    {
        var known = learnt.Exact.Concat(learnt.Pairs).Where(rule => rule.Antecedent.Length == 1)
            .CountBy(rule => rule.Antecedent[0]).ToDictionary();
        var histories = CustomerOrders.Of(orders, bought.All);
        var shared = PairRules.Find(
            histories.OfCustomers(), new PairRuleOptions { PerItem = PairsPerCustomerRule }, cancellation);
        var later = PairRules.Find(
            histories.Later(),
            new PairRuleOptions
            {
                MinimumCount = options.Value.MinimumBaskets,
                PerItem = PairsPerCustomerRule,
                WithItself = true,
            },
            cancellation);
        return shared.Rules.Where(rule => known.GetValueOrDefault(rule.Antecedent[0]) < Enough)
            .Select(rule => bought.Name(rule, RuleSource.Customers, shared.Tried))
            .Concat(later.Rules.OrderByDescending(rule => rule.Confidence).ThenByDescending(rule => rule.Lift)
                .Select(rule => bought.Name(rule, RuleSource.Later, later.Tried)));
    }

    // All segments share the limits of the shop's own list, so that neither rules nor work grow with their number. What
    // is too rare for that list is not looked for: a search with a low threshold costs most.
    private IEnumerable<MinedRule> MineSegments(
        RuleBaskets bought, string[] segments, int leastOfAll, CancellationToken cancellation) =>
        segments.SelectMany(segment =>
        {
            var baskets = bought.Of(segment);
            var least = (int)((long)leastOfAll * baskets.Length / bought.All.Length);
            var whole = OptionsFor(Math.Max(least, LeastOf(baskets.Length)));
            var learnt = BasketRules.Learn(
                baskets,
                whole with
                {
                    MaximumItemSets = Math.Max(1, whole.MaximumItemSets / segments.Length),
                    MaximumRules = whole.MaximumRules / segments.Length,
                    MaximumPairs = 0,
                },
                cancellation);
            return learnt.Exact.Select(rule => bought.Name(rule, RuleSource.Exact, learnt.Tried, segment));
        });

    private BasketRuleOptions OptionsFor(int least) => new()
    {
        MinimumCount = least,
        MinimumConfidence = options.Value.MinimumConfidence,
        MaximumLength = options.Value.MaxItemSetSize,
        MaximumItemSets = options.Value.MaxItemSets,
    };

    private int LeastOf(int baskets) => Math.Max(
        options.Value.MinimumBaskets,
        options.Value.MinimumSupport is { } share ? ItemSetOptions.CountOf(share, baskets) : 0);
}

using Ecom.Profiling.Algorithms.Association;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>
/// Hides one product of each later basket and measures its rank among the suggestions for the rest. Rules are learnt
/// from the baskets before the cut.
/// </summary>
internal sealed class BasketEvaluation(
    string path, DateOnly? cut, Action<string> report, CancellationToken cancellation)
{
    private const int TopK = 20;

    // The minimum support of a pair rule in the published protocol.
    private const double PairSupport = 0.001;

    public EvaluationResult Run()
    {
        var (known, later, index, from) = BasketSplit.Read(path, cut);
        report($"{known.Length:N0} baskets of {index.Count:N0} products before {from:yyyy-MM-dd}, {later.Length:N0} "
            + "from then on");
        return new EvaluationResult(Path.GetFileName(path), "service",
        [
            Measure("popularity", known, later, Popular),
            Measure("pair rules by lift", known, later, baskets => ByPairs(baskets, rule => rule.Lift)),
            Measure("pair rules by confidence", known, later, baskets => ByPairs(baskets, rule => rule.Confidence)),
            Measure("service", known, later, Served),
        ]);
    }

    private Ranking Served(int[][] baskets)
    {
        var learnt = BasketRules.Learn(baskets, new BasketRuleOptions(), cancellation);
        report($"{learnt.Exact.Count:N0} exact rules of sets in {learnt.MinimumCount} baskets, "
            + $"{learnt.Pairs.Count:N0} pairs");
        var completion = new BasketCompletion([.. learnt.Exact, .. learnt.Pairs]);
        return basket => completion.Complete(basket, TopK).Select(one => one.Item);
    }

    private static Ranking Popular(int[][] baskets)
    {
        int[] best =
        [
            .. baskets.SelectMany(basket => basket).CountBy(item => item)
                .OrderByDescending(pair => pair.Value).ThenBy(pair => pair.Key).Select(pair => pair.Key)
                .Take(TopK + BasketSplit.MaxBasketSize),
        ];
        return basket => best.Except(basket);
    }

    private Ranking ByPairs(int[][] baskets, Func<AssociationRule, double> value)
    {
        var options = new ItemSetOptions
        {
            MinimumCount = ItemSetOptions.SupportToCount(PairSupport, baskets.Length),
            MaximumLength = 2,
        };
        var rules = AssociationRules.Enumerate(FrequentItemSets.Mine(baskets, options, cancellation), 0)
            .ToLookup(rule => rule.Antecedent[0], rule => (Item: rule.Consequent, Value: value(rule)));
        return basket => basket.SelectMany(item => rules[item])
            .GroupBy(rule => rule.Item, rule => rule.Value)
            .OrderByDescending(item => item.Max())
            .ThenBy(item => item.Key)
            .Select(item => item.Key)
            .Except(basket);
    }

    private static EvaluatedModel Measure(
        string name, int[][] known, HeldBasket[] later, Func<int[][], Ranking> fit)
    {
        var meter = new Meter();
        var ranking = fit(known);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        var scoring = new Meter();
        var places = Array.ConvertAll(later, basket => 1 + ranking(basket.Rest).Take(TopK).ToList()
            .IndexOf(basket.Hidden));
        var (seconds, used) = (scoring.WallSeconds, scoring.CpuSeconds);
        int[] products = [.. known.SelectMany(basket => basket).Distinct()];
        return new EvaluatedModel(
            name,
            new Dictionary<string, double>
            {
                ["hr@5"] = places.Average(place => place is >= 1 and <= 5 ? 1.0 : 0),
                ["hr@10"] = places.Average(place => place is >= 1 and <= 10 ? 1.0 : 0),
                ["hr@20"] = places.Average(place => place >= 1 ? 1.0 : 0),
                ["mrr@20"] = places.Average(place => place >= 1 ? 1.0 / place : 0),
                ["answered"] = products.Average(product => ranking([product]).Any() ? 1.0 : 0),
                ["cpuMsPerBasket"] = 1_000 * used / later.Length,
            },
            wall,
            cpu,
            seconds);
    }

    /// <summary>Proposals for a basket, best first.</summary>
    private delegate IEnumerable<int> Ranking(int[] basket);
}

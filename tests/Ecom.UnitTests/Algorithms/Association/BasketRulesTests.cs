using CsCheck;
using Ecom.Profiling.Algorithms.Association;

namespace Ecom.UnitTests.Algorithms.Association;

public sealed class BasketRulesTests
{
    [Fact]
    public void Pairs_equal_those_of_a_naive_count() =>
        Gen.Select(Gen.Int[0, 5].Array[0, 4], Gen.Int[0, 5].Array[0, 4]).List[1, 40].Sample(cases =>
        {
            var rules = PairRules.Find(
                cases.Select(one => new PairCase(one.Item1, one.Item2)),
                new PairRuleOptions { MinimumCount = 1, PerItem = 99, WithItself = true }).Rules;

            var found = rules.ToDictionary(rule => (rule.Antecedent[0], rule.Consequent));
            for (var left = 0; left < 6; left++)
            {
                for (var right = 0; right < 6; right++)
                {
                    var with = cases.Count(one => one.Item1.Contains(left));
                    var both = cases.Count(one => one.Item1.Contains(left) && one.Item2.Contains(right));
                    var rule = found.GetValueOrDefault((left, right));
                    Assert.Equal(both, rule?.Count ?? 0);
                    if (rule is not null)
                    {
                        var share = (double)cases.Count(one => one.Item2.Contains(right)) / cases.Count;
                        Assert.Equal((double)both / with, rule.Confidence, 12);
                        Assert.Equal(rule.Confidence / share, rule.Lift, 12);
                    }
                }
            }
        });

    [Fact]
    public void Only_the_strongest_pairs_of_an_item_are_kept()
    {
        PairCase[] cases = [.. Enumerable.Range(0, 60).Select(n => new PairCase([0], n % 3 == 0 ? [1] : [2, 3 + n]))];

        var rule = Assert.Single(PairRules.Find(cases, new PairRuleOptions { PerItem = 1 }).Rules);

        Assert.Equal((2, 40, 60), (rule.Consequent, rule.Count, rule.AntecedentCount));
    }

    [Fact]
    public void A_very_large_basket_is_ignored()
    {
        int[] list = [.. Enumerable.Range(0, 1_001)];

        Assert.Empty(PairRules.Find([new(list, list), new(list, list)], new PairRuleOptions()).Rules);
    }

    [Fact]
    public void The_threshold_rises_until_the_item_sets_fit_the_limit()
    {
        // 2^12 sets in 5 baskets each, and one pair in 40.
        int[][] baskets =
        [
            .. Enumerable.Repeat(Enumerable.Range(0, 12).ToArray(), 5),
            .. Enumerable.Repeat<int[]>([20, 21], 40),
        ];

        var learnt = BasketRules.Learn(baskets, new BasketRuleOptions { MaximumItemSets = 1_000 });

        Assert.InRange(learnt.MinimumCount, 6, 40);
        Assert.Equal([(21, 20), (20, 21)], learnt.Exact.Select(rule => (rule.Antecedent[0], rule.Consequent)));
        Assert.Contains(learnt.Pairs, rule => rule.Antecedent[0] == 3);
        Assert.DoesNotContain(learnt.Pairs, rule => rule.Antecedent[0] == 20);
    }
}

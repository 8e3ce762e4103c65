using CsCheck;
using Ecom.Profiling.Algorithms.Association;

namespace Ecom.UnitTests.Algorithms.Association;

public sealed class AssociationRulesTests
{
    private static readonly int[][] Textbook = [[0, 1], [0, 2, 3, 4], [1, 2, 3, 5], [0, 1, 2, 3], [0, 1, 2, 5]];

    [Fact]
    public void Support_confidence_and_lift_are_those_of_the_textbook()
    {
        var rules = Rules(Textbook, min: 3, confidence: 0.8);

        var rule = Assert.Single(rules);
        Assert.Equal([3], rule.Antecedent);
        Assert.Equal(2, rule.Consequent);
        Assert.Equal((3, 3), (rule.Count, rule.AntecedentCount));
        Assert.Equal(0.6, rule.Support, 12);
        Assert.Equal(1, rule.Confidence, 12);
        Assert.Equal(1.25, rule.Lift, 12);
    }

    [Fact]
    public void Rules_equal_those_of_a_naive_search_and_come_best_first() =>
        Gen.Select(Gen.Int[0, 5].Array[0, 6].List[1, 40], Gen.Double[0, 1]).Sample((baskets, confidence) =>
        {
            var rules = Rules(baskets, min: 2, confidence);

            var masks = baskets.ConvertAll(basket => basket.Distinct().Sum(item => 1 << item));
            var expected = new HashSet<(int, int)>();
            for (var left = 1; left < 1 << 6; left++)
            {
                for (var right = 0; right < 6; right++)
                {
                    var both = masks.Count(basket => (basket & (left | (1 << right))) == (left | (1 << right)));
                    var one = masks.Count(basket => (basket & left) == left);
                    if ((left >> right & 1) == 0 && both >= 2 && (double)both / one >= confidence)
                    {
                        expected.Add((left, right));
                    }
                }
            }

            var found = rules.Select(rule => (rule.Antecedent.Sum(item => 1 << item), rule.Consequent));
            var confidences = rules.Select(rule => rule.Confidence).ToArray();
            Assert.Equal(expected, found.ToHashSet());
            Assert.Equal(confidences.OrderDescending(), confidences);
        });

    [Fact]
    public void A_planted_affinity_is_the_best_rule_and_independent_items_have_lift_one()
    {
        // Items 0 and 1 each occur independently in half of the baskets. Item 2 occurs exactly when both do.
        var baskets = Enumerable.Range(0, 400)
            .Select(n => new[] { n % 2 == 0 ? 0 : -1, n / 2 % 2 == 0 ? 1 : -1, n % 4 == 0 ? 2 : -1 })
            .Select(items => items.Where(item => item >= 0).ToArray())
            .ToArray();

        var rules = Rules(baskets, min: 10, confidence: 0.1);

        var best = rules.First(rule => rule.Consequent == 2);
        Assert.Equal([0, 1], best.Antecedent);
        Assert.Equal((1.0, 4.0), (best.Confidence, best.Lift));
        Assert.Equal(1, rules.Single(rule => rule.Antecedent is [0] && rule.Consequent == 1).Lift, 12);
    }

    [Fact]
    public void A_completion_is_the_best_rule_for_each_item_that_is_not_in_the_basket()
    {
        var completion = new BasketCompletion(Rules(Textbook, min: 1, confidence: 0.1));

        var responses = completion.Complete([3, 1], 10);

        Assert.DoesNotContain(responses, response => response.Item is 1 or 3);
        Assert.Equal(2, responses[0].Item);
        Assert.Equal(1, responses[0].Rule.Confidence);
        Assert.Equal(responses.Count, responses.Select(response => response.Item).Distinct().Count());
        Assert.Empty(completion.Complete([], 10));
        Assert.Empty(completion.Complete([77], 10));
        Assert.Single(completion.Complete([3, 1], 1));
    }

    [Fact]
    public void The_index_returns_the_same_as_a_scan_over_all_rules() =>
        Gen.Select(Gen.Int[0, 6].Array[0, 6].List[1, 40], Gen.Int[0, 6].HashSet[0, 5]).Sample((baskets, basket) =>
        {
            var rules = Rules(baskets, min: 1, confidence: 0.3);

            var responses = new BasketCompletion(rules).Complete(basket, 3);

            var expected = rules
                .Where(rule => rule.Antecedent.All(basket.Contains) && !basket.Contains(rule.Consequent))
                .GroupBy(rule => rule.Consequent)
                .Select(group => (
                    Item: group.Key,
                    Score: group.Sum(rule => Math.Pow(BasketCompletion.ComputeStrength(rule), 6)),
                    Reason: group.Max(BasketCompletion.ComputeStrength)))
                .ToDictionary(one => one.Item);
            Assert.Equal(Math.Min(3, expected.Count), responses.Count);
            Assert.Equal(
                expected.Values.Select(one => one.Score).OrderDescending().Take(3),
                responses.Select(response => expected[response.Item].Score),
                (x, y) => Math.Abs(x - y) < 1e-9);
            Assert.All(responses, response =>
                Assert.Equal(expected[response.Item].Reason, BasketCompletion.ComputeStrength(response.Rule), 9));
        });

    [Fact]
    public void Two_products_that_agree_outdo_a_slightly_stronger_one()
    {
        var completion = new BasketCompletion([Rule(0, 8, 300), Rule(1, 9, 290), Rule(2, 9, 290)]);

        Assert.Equal([9, 8], completion.Complete([0, 1, 2], 5).Select(response => response.Item));
        Assert.Equal([8, 9], completion.Complete([0, 1], 5).Select(response => response.Item));

        static AssociationRule Rule(int from, int to, int count) => new()
        {
            Antecedent = [from],
            Consequent = to,
            Count = count,
            AntecedentCount = 1_000,
            Support = count / 10_000.0,
            Confidence = count / 1_000.0,
            Lift = count / 100.0,
        };
    }

    [Fact]
    public void Conviction_and_the_significance_test_match_the_textbook()
    {
        // Fisher's tea test: of 8 cups, 4 have milk first. The taster picks 4 and gets 3 right. 17 of 70 choices are at
        // least as good.
        int[][] cups = [[0, 1], [0, 1], [0, 1], [0], [1], [], [], []];

        var rule = Rules(cups, min: 1, confidence: 0.1).Single(rule => rule.Consequent == 1);

        Assert.Equal(17 / 70.0, rule.PValue(), 12);
        Assert.Equal(2, rule.Conviction, 12);
    }

    [Fact]
    public void The_significance_test_equals_a_sum_over_all_tables() =>
        Gen.Select(Gen.Int[1, 30], Gen.Int[0, 30], Gen.Int[0, 30], Gen.Int[0, 30]).Sample((both, one, other, none) =>
        {
            var (left, right, all) = (both + one, both + other, both + one + other + none);
            var expected = Enumerable.Range(both, Math.Min(left, right) - both + 1)
                .Sum(count => Choices(left, count) * Choices(all - left, right - count)) / Choices(all, right);
            var rule = new AssociationRule
            {
                Antecedent = [0],
                Consequent = 1,
                Count = both,
                AntecedentCount = left,
                Support = (double)both / all,
                Confidence = (double)both / left,
                Lift = (double)both / left * all / right,
            };

            Assert.Equal(expected, rule.PValue(), 9);

            static double Choices(int from, int count) => count < 0 || count > from ? 0
                : Enumerable.Range(1, count).Aggregate(1.0, (ways, at) => ways * (from - count + at) / at);
        });

    [Fact]
    public void The_number_of_tested_rules_ignores_the_confidence_threshold()
    {
        var mined = FrequentItemSets.Mine(Textbook, new ItemSetOptions { MinimumCount = 1 });

        Assert.Equal(AssociationRules.Derive(mined, 0).Count, AssociationRules.CountCandidates(mined));
    }

    private static IReadOnlyList<AssociationRule> Rules(IReadOnlyList<int[]> baskets, int min, double confidence) =>
        AssociationRules.Derive(
            FrequentItemSets.Mine(baskets, new ItemSetOptions { MinimumCount = min }), confidence);
}

using System.Text.Json;
using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Scoring;

namespace Ecom.UnitTests.Fraud;

public sealed class CostPolicyTests
{
    private static readonly CostPolicy _policy = new CostOptions().ToPolicy(0, "GBP");

    // For an amount of 10,000, an allowed fraud costs 11,500 and a blocked genuine payment 5,000. A review costs 300,
    // plus a tenth of the fraud cost and a tenth of the blocking cost.
    [Theory]
    [InlineData(0.00, FraudDecision.Allow)]
    [InlineData(0.02, FraudDecision.Allow)] // 230 < 300 + 23
    [InlineData(0.04, FraudDecision.Allow)] // 460 < 300 + 46 + 480
    [InlineData(0.08, FraudDecision.Review)] // 920 > 300 + 92 + 460
    [InlineData(0.30, FraudDecision.Review)] // min(3,450, 3,500) > 300 + 345 + 350
    [InlineData(0.70, FraudDecision.Review)] // 1,500 > 300 + 805 + 150
    [InlineData(0.75, FraudDecision.Block)] // 1,250 < 300 + 862.5 + 125
    [InlineData(1.00, FraudDecision.Block)]
    public void The_cheapest_decision_is_chosen(double score, FraudDecision expected) =>
        Assert.Equal(expected, _policy.Decide(score, 10_000));

    [Fact]
    public void No_other_decision_is_cheaper_and_a_higher_score_is_never_more_lenient()
    {
        foreach (var amount in new[] { 0L, 1, 999, 25_000, 10_000_000 })
        {
            var last = FraudDecision.Allow;
            for (var score = 0.0; score <= 1; score += 0.001)
            {
                var (loss, insult) = (amount + 1_500.0, (0.3 * amount) + 2_000);
                var costs = new Dictionary<FraudDecision, double>
                {
                    [FraudDecision.Allow] = score * loss,
                    [FraudDecision.Review] = 300 + (0.1 * score * loss) + (0.1 * (1 - score) * insult),
                    [FraudDecision.Block] = (1 - score) * insult,
                };
                var decision = _policy.Decide(score, amount);

                Assert.Equal(costs.Values.Min(), costs[decision], 9);
                Assert.True(decision >= last);
                last = decision;
            }
        }
    }

    [Fact]
    public void A_review_must_gain_more_than_its_shadow_price()
    {
        var gain = _policy.ReviewGain(0.1, 10_000);

        Assert.Equal(1_150 - 300 - 115 - 450, gain, 9);
        Assert.Equal(FraudDecision.Review, (_policy with { ReviewPrice = gain - 1 }).Decide(0.1, 10_000));
        Assert.Equal(FraudDecision.Allow, (_policy with { ReviewPrice = gain + 1 }).Decide(0.1, 10_000));
    }

    [Theory]
    [InlineData(0.26)]
    [InlineData(0.6)]
    public void An_exhausted_budget_neither_blocks_nor_allows_a_likely_fraud(double score) =>
        Assert.Equal(FraudDecision.Review, (_policy with { ReviewPrice = 1e9 }).Decide(score, 10_000));

    [Theory]
    [InlineData(0.25, FraudDecision.Allow)] // 719 < 300 + 72 + 375
    [InlineData(0.27, FraudDecision.Review)] // 776 > 300 + 78 + 365
    [InlineData(1.00, FraudDecision.Review)]
    public void An_authenticated_payment_is_held_later_and_never_blocked(double score, FraudDecision expected) =>
        Assert.Equal(expected, _policy.Decide(score, 10_000, isAuthenticated: true));

    [Fact]
    public void The_version_survives_a_round_trip_and_changes_with_any_number()
    {
        var policy = _policy with { ReviewPrice = 123.45678901234567 };

        Assert.Equal(policy, JsonSerializer.Deserialize<CostPolicy>(JsonSerializer.Serialize(policy)));
        Assert.Equal(policy.Version, (policy with { }).Version);
        Assert.NotEqual(policy.Version, _policy.Version);
        Assert.NotEqual((_policy with { DelayShare = 0 }).Version, _policy.Version);
    }

    [Theory]
    [InlineData(0, 9)]
    [InlineData(2, 5)]
    [InlineData(4, 0)]
    [InlineData(100, 0)]
    public void The_shadow_price_limits_reviews_to_the_budget(long reviews, double expected)
    {
        double[] gains = [3, -1, 9, 5, 7, -20];

        var price = ReviewBudget.ComputePrice(gains, reviews);

        Assert.Equal(expected, price);
        Assert.Equal(Math.Min(reviews, 4), gains.Count(gain => gain > price));
    }

    [Fact]
    public void Equal_gains_never_exceed_the_budget() =>
        Assert.Equal(0, Enumerable.Repeat(5.0, 10).Count(gain => gain > ReviewBudget.ComputePrice(
            Enumerable.Repeat(5.0, 10), 3)));
}

using Ecom.Api.Fraud;
using Ecom.Fraud.Scoring;

namespace Ecom.UnitTests.Fraud;

public sealed class ReviewBudgetTests
{
    private static readonly CostPolicy _policy = new CostOptions().ToPolicy(0, "EUR");

    [Fact]
    public void An_attack_uses_one_review()
    {
        var held = new ScoredPayment
        {
            AttemptedAt = default,
            Score = 0.2,
            Amount = 18_000,
            ModelDecision = "Review",
            CaseId = Guid.NewGuid(),
        };

        Assert.Equal(0, ReviewBudget.ComputePrice([held, held, held], _policy, 1));
        Assert.Equal(
            _policy.ReviewGain(0.2, 18_000),
            ReviewBudget.ComputePrice([held, held with { CaseId = Guid.NewGuid() }], _policy, 1));
    }

    [Theory]
    [InlineData(0.1, "budget:exceeded")]
    [InlineData(0.01, null)]
    public void A_payment_that_only_the_budget_lets_pass_says_so(double score, string? code) => Assert.Equal(
        code, ReviewBudget.ExplainSkipped(score, _policy with { ReviewPrice = 5_000 }, 18_000, false)?.Code);
}

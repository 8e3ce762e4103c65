using Ecom.Api.Profiling;
using Ecom.Profiling.Audiences;
using static Ecom.Profiling.Audiences.ControlEndpoints;

namespace Ecom.UnitTests.Profiling;

/// <summary>Simulates audiences with few buyers and log-normal spend.</summary>
public sealed class CampaignComparisonTests
{
    private const int Runs = 2_000;

    [Theory]
    [InlineData(500, 0.1, 0.02)]
    [InlineData(1_000, 0.1, 0.02)]
    [InlineData(5_000, 0.1, 0.02)]
    [InlineData(20_000, 0.1, 0.02)]
    [InlineData(20_000, 0.02, 0.02)]
    [InlineData(500, 0.1, 0.2)]
    [InlineData(1_000, 0.5, 0.05)]
    public void A_campaign_without_effect_rarely_shows_a_gain_or_a_loss(int size, double controlShare, double rate)
    {
        var results = Simulate(size, controlShare, rate, rate);

        // 2.5 % on each side, plus two standard errors of the simulation.
        Assert.InRange(results.Count(one => one is { IsCertain: true, Value: > 0 }), 0, Runs * 0.032);
        Assert.InRange(results.Count(one => one is { IsCertain: true, Value: < 0 }), 0, Runs * 0.032);
    }

    [Fact]
    public void A_campaign_that_doubles_the_buyers_is_detected() => Assert.InRange(
        Simulate(10_000, 0.2, 0.03, 0.06).Count(one => one is { IsCertain: true, Value: > 0 }), Runs * 0.8, Runs);

    private static Difference?[] Simulate(int size, double controlShare, double controlRate, double memberRate)
    {
        var random = new Random(1);
        var controls = (int)(size * controlShare);
        return
        [
            .. Enumerable.Range(0, Runs).Select(_ =>
                Compare(Draw(random, size - controls, memberRate), Draw(random, controls, controlRate)).Spent),
        ];
    }

    private static GroupTotals Draw(Random random, int customers, double rate)
    {
        var totals = SimulatedGroup.Draw(random, customers, rate, spread: 1);
        return totals with { SpentSquares = totals.Squares };
    }
}

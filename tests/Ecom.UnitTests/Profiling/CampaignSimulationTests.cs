using Ecom.Api.Profiling;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.Campaigns;
using Xunit.Abstractions;

namespace Ecom.UnitTests.Profiling;

/// <summary>Judges 1,000 campaigns that nobody sent, in a shop with a few very large orders.</summary>
public sealed class CampaignSimulationTests(ITestOutputHelper output)
{
    private readonly Random _random = new(1);

    [Fact]
    public void At_most_one_in_twenty_reports_an_effect()
    {
        string?[] verdicts = [.. Judge(500, 120, 0.5), .. Judge(470, 500, 0.1), .. Judge(30, 5_000, 0.1)];
        var reported = verdicts.Count(verdict => verdict is "gain" or "loss" or "mixed");

        output.WriteLine($"{reported} report an effect");
        Assert.InRange(reported, 1, 50);
        Assert.InRange(verdicts.Count(verdict => verdict == "no_clear_effect"), 850, 1_000);
    }

    private IEnumerable<string?> Judge(int campaigns, int customers, double controlShare) =>
        from campaign in Enumerable.Range(0, campaigns)
        let control = DrawCount(customers, controlShare)
        select CampaignResults.Compute(DrawGroup(customers - control), DrawGroup(control), Campaign.Finished).Verdict;

    // 15 % of the customers order. The amounts follow a Pareto distribution.
    private GroupTotals DrawGroup(int customers)
    {
        var amounts = Enumerable.Range(0, DrawCount(customers, 0.15))
            .Select(_ => 2_000 / Math.Pow(1 - _random.NextDouble(), 0.6)).ToArray();
        return new GroupTotals(customers, amounts.Length, amounts.Sum(), amounts.Sum(), amounts.Sum(amount =>
            amount * amount));
    }

    private int DrawCount(int customers, double share) =>
        Enumerable.Range(0, customers).Count(_ => _random.NextDouble() < share);
}

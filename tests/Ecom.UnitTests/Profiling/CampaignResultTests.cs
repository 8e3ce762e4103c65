using Ecom.Api.Profiling;
using Ecom.Profiling.Audiences.Campaigns;
using Xunit.Abstractions;
using static Ecom.UnitTests.Profiling.SimulatedGroup;

namespace Ecom.UnitTests.Profiling;

/// <summary>Simulates 1,000 campaigns of each kind, with random group sizes and log-normal spend.</summary>
public sealed class CampaignResultTests(ITestOutputHelper output)
{
    [Fact]
    public void The_size_check_says_when_the_control_group_is_too_small_for_any_result() => Assert.Contains(
        "Expect no result", SizeChecks.Compute(200, 0.1, 0.3, "request", 0.2).Summary, StringComparison.Ordinal);

    [Theory]
    [InlineData(100, 0.5, 0.2, 1)]
    [InlineData(500, 0.1, 0.02, 1)]
    [InlineData(500, 0.1, 0.2, 1)]
    [InlineData(3_000, 0.1, 0.02, 2)]
    [InlineData(20_000, 0.02, 0.02, 2)]
    [InlineData(100_000, 0.1, 0.01, 1)]
    [Trait("Category", "Slow")]
    public void At_most_one_in_twenty_campaigns_without_effect_reports_one(
        int size, double share, double rate, double spread)
    {
        var reported = Simulate(size, share, rate, lift: 0, spread)
            .Count(one => one.Verdict is "gain" or "loss" or "mixed");

        output.WriteLine($"{reported} report an effect");
        Assert.InRange(reported, 0, 50);
    }

    [Theory]
    [InlineData(0.1, 0.03, 0.5)]
    [InlineData(0.5, 0.02, 1)]
    [InlineData(0.2, 0.3, 0.2)]
    [Trait("Category", "Slow")]
    public void An_audience_of_the_advised_size_shows_the_effect_and_its_intervals_contain_it(
        double share, double rate, double lift)
    {
        var needed = (int)SizeChecks.Compute(0, share, rate, "request", lift).NeededCustomers;
        var results = Simulate(needed, share, rate, lift, spread: 1);
        var found = results.Count(one => one.Verdict == "gain");
        var covered = results.Count(one =>
            Contains(one.Buyers!, rate * lift) && Contains(one.Sales!, rate * lift * 4_000 * Math.Exp(0.5)));

        output.WriteLine($"{needed} customers: {found} found, {covered} covered");
        Assert.InRange(found, 775, 900);
        Assert.InRange(covered, 940, 1_000);
        Assert.InRange(Simulate(needed / 2, share, rate, lift, spread: 1).Count(one => one.Verdict == "gain"), 0, 650);
        var check = SizeChecks.Compute(needed, share, rate, "request", lift);
        Assert.True(check.IsLargeEnough);
        Assert.Equal(lift, check.MinDetectableLift!.Value, 0.002);

        static bool Contains(CampaignGain gain, double truth) =>
            gain.PerMember.Low <= truth && truth <= gain.PerMember.High;
    }

    [Fact]
    public void More_buyers_with_less_money_are_no_gain() => Assert.Equal(
        "mixed",
        CampaignResults.Compute(
            new(1_000, 200, 200, 200, 200), new(1_000, 100, 1_000, 1_000, 10_000), Campaign.Finished).Verdict);

    [Fact]
    public void A_send_date_without_an_offset_is_the_time_of_the_shop()
    {
        var request = new CampaignRequest { SendAt = new DateTime(2026, 7, 1, 9, 0, 0, DateTimeKind.Unspecified) };
        var now = new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

        request.Validate(needsName: false, now, TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin"), out var sendAt);

        Assert.Equal(new DateTimeOffset(2026, 7, 1, 7, 0, 0, TimeSpan.Zero), sendAt);
    }

    private static CampaignResult[] Simulate(int size, double share, double rate, double lift, double spread)
    {
        var random = new Random(1);
        return [.. Enumerable.Range(0, 1_000).Select(_ =>
        {
            var control = (int)((size * share) + (Math.Sqrt(size * share * (1 - share)) * Normal(random)));
            return CampaignResults.Compute(
                Draw(random, size - control, rate * (1 + lift), spread),
                Draw(random, control, rate, spread),
                Campaign.Finished);
        })];
    }
}

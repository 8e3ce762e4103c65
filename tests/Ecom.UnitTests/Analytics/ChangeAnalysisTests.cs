using CsCheck;
using Ecom.Analytics.Changes;
using Ecom.Api.Analytics;

namespace Ecom.UnitTests.Analytics;

/// <summary>The analysis of shops whose weeks are given by hand. Week 0 is the reported one.</summary>
public sealed class ChangeAnalysisTests
{
    private static readonly DateOnly _last = new(2026, 3, 1);
    private static readonly Sums _usual = Week(400, 10_000);

    [Fact]
    public void Each_factor_is_valued_at_the_mean_of_the_others() => Assert.Equal(
        [
            new("visits", 1_000, 800, -49_500), new("conversion", 0.04, 0.05, 49_500),
            new("orders_without_visit", 10, 20, 55_000), new("order_value", 5_000, 6_000, 55_000),
            new ChangePart("refunds", 100, 300, -200),
        ],
        SalesSplit.Compute(new(new(50, 250_000, 100, 1_000, 40), new(60, 360_000, 300, 800, 40)), useVisits: true));

    [Fact]
    public void Any_history_gives_a_split_that_adds_up_to_the_penny()
    {
        var count = Gen.OneOf(Gen.Long[0, 1], Gen.Long[0, 5_000]);
        var amount = Gen.OneOf(Gen.Long[0, 1], Gen.Long[0, 1_000_000_000_000]);
        Gen.Select(count, amount, amount, count, count, (a, b, c, d, e) => new Sums(a, b, c, d + e, e)).Array[12]
            .Sample(sums =>
            {
                var report = Explain(week => [("a", sums[week]), ("b", sums[6 + week])], weeks: 6);
                Assert.Equal(report.Change, report.Split.Sum(part => part.Amount));
            });
    }

    [Theory]
    [InlineData(400, 14, "unexplained")]
    [InlineData(650, 14, "cannot_tell")]
    [InlineData(400, 4, "short_history")]
    public void The_same_drop_is_judged_by_the_history(int everyOtherWeek, int weeks, string verdict) => Assert.Equal(
        verdict, Explain(week => [("", Week(week == 0 ? 220 : week % 2 == 0 ? everyOtherWeek : 400))], weeks).Verdict);

    [Fact]
    public void A_past_peak_does_not_hide_a_drop() => Assert.Equal(
        "Orders fell from 400 to 150.",
        Assert.Single(Explain(week => [("", Week(week switch { 0 => 150, 5 => 2_000, _ => 400 }))]).Causes).Text);

    [Fact]
    public void A_lost_campaign_is_named_once_and_the_others_are_not() => Assert.Equal(
        [new ChangeItem("visits", "campaign:a", "a", -2_000_000, "Visits from the campaign a fell from 10,000 to 0.")],
        Explain(week => [("a", week == 0 ? default : _usual), ("b", week == 0 ? Week(440, 10_100) : _usual)]).Causes);

    [Fact]
    public void A_newsletter_with_a_new_name_each_week_is_no_cause() =>
        Assert.Empty(Explain(week => [($"issue-{week}", _usual), ("ads", _usual), ("", _usual)]).Causes);

    [Fact]
    public void A_flood_of_visits_without_orders_is_no_cause() =>
        Assert.Empty(Explain(week => [("a", week == 0 ? Week(405, 90_000) : _usual), ("b", _usual)]).Causes);

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    public void Lost_tracking_is_not_mistaken_for_lost_visits(int tracked)
    {
        var report =
            Explain(week => [("", week == 0 ? _usual with { Visits = 25 * tracked, Conversions = tracked } : _usual)]);

        Assert.Equal("noise", report.Verdict);
        Assert.Equal("tracking", Assert.Single(report.Events).Kind);
        Assert.Equal(["orders", "order_value", "refunds"], report.Split.Select(part => part.Name));
    }

    [Fact]
    public void Data_that_has_stopped_arriving_is_pointed_out() => Assert.Equal(
        "The period has no orders after 22 Feb 2026. Its data may be incomplete.",
        Assert.Single(Explain(week => [("", Week(week == 0 ? 0 : 400))]).Events).Text);

    [Theory]
    [InlineData(250, "price_rise")]
    [InlineData(395, null)]
    public void A_price_rise_is_a_cause_only_if_orders_fell(int orders, string? cause)
    {
        Offer[] offers = [new(new(2025, 1, 1), 1_000, true), new(new(2026, 2, 23), 1_600, true)];

        var report = Explain(
            week => [("tea", Week(400) with { Orders = week == 0 ? orders : 400 }), ("mug", Week(2_000))],
            dimension: Slice.Group,
            products: [new("tea", "Tea", "", 2_000_000, offers), new("mug", "Mug", "", 10_000_000, [])]);

        Assert.Equal(cause, report.Causes.SingleOrDefault()?.Kind);
        Assert.Equal(
            new("price_rise", new(2026, 2, 23), "The average price of Tea rose by 60%.", "group:tea", "Tea"),
            Assert.Single(report.Events));
    }

    private static Sums Week(long orders, long visits = 0) =>
        new(orders, 5_000 * orders, 0, visits, Math.Min(visits, orders));

    // Each week's sums fall on its last day. One earlier order marks the start of the history.
    private static ChangeReport Explain(
        Func<int, (string Key, Sums Sums)[]> getWeek,
        int weeks = 14,
        string dimension = "campaign",
        ProductOffers[]? products = null)
    {
        var days =
            from week in Enumerable.Range(0, weeks)
            from part in getWeek(week)
            from slice in new[] { Slice.Shop, new(dimension, part.Key) }
            select new DailySums(_last.AddDays(-7 * week), slice, part.Sums);
        var first = new DailySums(_last.AddDays(-7 * weeks), Slice.Shop, Week(1, 1));
        var periods = new PeriodPair(new(_last.AddDays(-13), _last.AddDays(-7)), new(_last.AddDays(-6), _last));
        return ChangeAnalysis.Explain(new ShopHistory(periods, days.Append(first), products ?? []), "GBP");
    }
}

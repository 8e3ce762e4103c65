using Ecom.Api.Forecasting;
using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Prices;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Tests price forecasts on markets with known rules.</summary>
public sealed class PriceOutlookTests
{
    private static readonly DateOnly _last = new(2026, 11, 20);

    [Fact]
    public void A_price_that_follows_others_is_forecast_by_theirs()
    {
        // The shop charges the same as the others a month later, within one percent.
        var random = new Random(3);
        var others = new double[120];
        var price = 1000.0;
        for (var week = 0; week < others.Length; week++)
        {
            price = random.Next(6) == 0 ? 700 + (600 * random.NextDouble()) : price;
            others[week] = price;
        }

        double Noise() => 0.99 + (0.02 * random.NextDouble());
        double[] own = [.. others.Select((_, week) => others[Math.Max(0, week - 4)] * Noise())];
        var forecast = PriceOutlook.Forecast(own, others, 4)!;

        Assert.Equal("reverting", forecast.Method);
        Assert.True(forecast.Error < 0.8 * forecast.ErrorOfStaying);
        Assert.All(forecast.Weeks, week => Assert.InRange(week.Expected, week.Low80, week.High80));
        Assert.True(forecast.Weeks[3].Low95 <= forecast.Weeks[3].Low80);
    }

    [Fact]
    public void A_price_without_a_pattern_is_forecast_to_stay()
    {
        var random = new Random(4);
        var prices = new double[120];
        var price = 1000.0;
        for (var week = 0; week < prices.Length; week++)
        {
            price *= random.Next(8) == 0 ? 0.9 + (0.2 * random.NextDouble()) : 1;
            prices[week] = price;
        }

        var forecast = PriceOutlook.Forecast(prices, [1000, 1100], 4)!;
        Assert.Equal("stays", forecast.Method);
        Assert.All(forecast.Weeks, week => Assert.Equal(prices[^1], week.Expected, 1.0));
    }

    [Fact]
    public void Without_competitors_a_price_stays_whatever_its_past() => Assert.Equal(
        "stays",
        PriceOutlook.Forecast([.. Enumerable.Range(0, 80).Select(week => week % 2 == 0 ? 900 : 1000)], [], 4)!.Method);

    [Fact]
    public void A_price_that_seldom_moved_is_forecast_to_stay()
    {
        var week = PriceOutlook.Forecast([1000, 900, 1000, 900, 1000, 1000], [], 4)!.Weeks[0];

        Assert.Equal((1000, 900, 1000), (week.Expected, week.Low80, week.High80));
        Assert.Null(PriceOutlook.Forecast([], [1000, 1100], 4));
    }

    [Theory]
    [InlineData(2, 1000, new long[] { 1000, 1000, 700, 700, 700, 700, 1000, 1100 })]
    [InlineData(-2, 700, new long[] { 700, 700, 1000, 1000, 1000, 1000, 1000, 1100 })]
    public void A_yearly_markdown_is_expected_again_and_plans_take_precedence(int week, long today, long[] expected)
    {
        (int Week, long Price)[] changes = [(-80, 1000), (week - 52, 700), (week - 48, 1000), (-2, today)];
        var product = new ProductPrices
        {
            ProductId = "coat",
            Price = today,
            Changes = [.. changes.Select(one =>
                new PriceChange { ProductId = "coat", Day = On(one.Week), Price = one.Price })],
            Planned = [new PriceRequest { Price = 1100 }.ToPlannedPrice("coat", On(7), "planner", default)],
        };

        var calendar = new SalesCalendar([], new Dictionary<(string, DateOnly), double>());
        var forecast = new OwnPriceOutlook(product, calendar, _last).Forecast(80, [], 8);

        Assert.Equal(expected, forecast.Weeks.Select(one => one.Expected));
        Assert.Equal(["history", "season", "plans"], forecast.BasedOn);

        static DateOnly On(int week) => _last.AddDays(1 + (7 * week));
    }

    [Fact]
    public void The_market_price_is_the_median_of_the_latest_competitor_prices()
    {
        MarketPrice[] seen =
        [
            Observed("a", 30, 500),
            Observed("a", 8, 900),
            Observed("a", 2, 1000),
            Observed("b", 9, 1200),
            Observed("c", 3, 1300),
        ];

        // There was no observation five weeks ago and one four weeks ago. Competitor b has not changed since last week.
        Assert.Equal([500, 500, 500, 1050, 1200], PriceOutlook.GetMarketPrices(seen, _last, 7));
    }

    [Fact]
    public void The_paid_price_carries_over_weeks_without_sales_and_ignores_gifts()
    {
        PaidPrice[] paid =
        [
            new() { Day = _last.AddDays(-20), Units = 3, Revenue = 3000, PaidUnits = 3 },
            new() { Day = _last.AddDays(-1), Units = 1, Revenue = 700, PaidUnits = 1 },
            new() { Day = _last, Units = 9, Revenue = 2700, PaidUnits = 3 },
        ];

        Assert.Equal([1000, 1000, 850], PriceOutlook.GetPaidPrices(paid, _last, 10));
    }

    private static MarketPrice Observed(string competitor, int daysAgo, long price) =>
        new() { Competitor = competitor, Day = _last.AddDays(-daysAgo), Price = price };
}

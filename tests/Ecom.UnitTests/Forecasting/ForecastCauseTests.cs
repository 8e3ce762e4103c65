using Ecom.Api.Forecasting;
using Ecom.Forecasting.Forecasts;
using Ecom.Lab.Evaluate.Forecast;
using MathNet.Numerics.Distributions;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Tests what moves a forecast away from recent sales, and how far.</summary>
[Trait("Category", "Slow")]
public sealed class ForecastCauseTests
{
    private static readonly DateOnly _origin = new(2025, 11, 20);

    [Fact]
    public async Task The_recent_rate_and_the_named_causes_add_up_to_the_forecast()
    {
        var shop = await CreateShop().ForecastAsync();

        Assert.All([.. shop.Find("gift"), .. shop.Find("star"), .. shop.Find("new")], forecast =>
        {
            var (_, rate, causes) = forecast.Explanation!;
            Assert.Equal(forecast.Next28Days, (28 * rate) + causes.Sum(cause => cause.Units), 0.1);
            Assert.Equal(forecast.Outlook!.Sum(0, 364), (364 * rate) + causes.Sum(cause => cause.YearUnits), 0.1);
        });
        var star = shop.Find("star")[0];
        Assert.Equal(3, star.Explanation!.RecentRate, 0.6);
        Assert.Equal(28 * 3, GetUnits(star, ForecastCause.StockOut), 20.0);
        Assert.Equal(24 * 6 * 3, GetUnits(star, ForecastCause.Season), 110.0);
    }

    [Theory]
    [InlineData("gift/0", null, 1)]
    [InlineData(null, "home", 6)]
    [InlineData(null, null, 7)]
    public async Task A_planner_can_choose_recent_sales(string? product, string? category, int chosen)
    {
        var shop = CreateShop();
        shop.Bases.Add(Choose(ForecastBasis.Recent, product, category));
        shop.Bases.Add(Choose(ForecastBasis.Automatic, "gift/1", null));
        await shop.ForecastAsync();

        var recent = shop.Find("gift").Concat(shop.Find("star")).Concat(shop.Find("new"))
            .Where(one => one.Explanation!.Basis == ForecastBasis.Recent).ToArray();

        Assert.Equal(chosen, recent.Length);
        Assert.NotNull(shop.Find("gift")[1].Season);
        Assert.All(recent, forecast =>
        {
            Assert.Null(forecast.Season);
            Assert.All(forecast.Explanation!.Causes, cause => Assert.Equal(ForecastCause.StockOut, cause.Kind));
            Assert.Equal(13 * forecast.Next28Days, forecast.Outlook!.Sum(0, 364), 0.1);
        });
    }

    // Each of 150 products is launched on another day. In one shop, its sales then halve every three weeks.
    [Fact]
    public async Task Products_fade_only_in_a_shop_whose_products_did()
    {
        async Task<double> GetShareOfRecentAsync(double halfLife)
        {
            var shop = new SeasonalShop(_origin, 340);
            foreach (var age in Enumerable.Range(0, 150).Select(at => 20 + (2 * at)))
            {
                shop.Add($"tee/{age}", day =>
                    age - _origin.DayNumber + day.DayNumber is >= 0 and var since
                        ? 3 * Math.Pow(0.5, since / halfLife) : 0);
            }

            var forecasts = (await shop.ForecastAsync()).Find("tee");
            return forecasts.Sum(one => one.Next28Days) / forecasts.Sum(one => 28 * one.Explanation!.RecentRate);
        }

        Assert.InRange(await GetShareOfRecentAsync(halfLife: 21), 0.3, 0.65);
        Assert.InRange(await GetShareOfRecentAsync(halfLife: 1e9), 0.95, 1.05);
    }

    [Fact]
    public async Task Where_nothing_changes_the_forecast_matches_the_plain_rule_and_the_service_level()
    {
        var random = new Random(1);
        ShopProduct[] products = [.. Enumerable.Range(0, 60).Select(at => Sell($"{at}", random))];
        var served = new ServedForecasts(new("shop", _origin, 600, products), 1, CancellationToken.None);
        var outcomes = new List<DemandOutcome>();
        foreach (var end in new[] { 180, 260, 340, 420, 500, 572 })
        {
            outcomes.AddRange(products.Zip(await served.ForecastAsync(end), (one, forecast) =>
                new DemandOutcome(one, _origin.AddDays(end - 1), end, forecast)));
        }

        double GetError(Func<DemandOutcome, double> expect) =>
            outcomes.Sum(one => Math.Abs(expect(one) - one.GetDemand(0, 28)));
        Assert.InRange(GetError(one => one.GetExpected(0, 28)) / GetError(one => one.GetMean(56, 0, 28)), 0.8, 1.02);
        Assert.InRange(outcomes.Average(one => one.IsAboveReorderPoint ? 1 : 0), 0, 0.07);
    }

    [Fact]
    public async Task A_new_product_that_sells_the_same_every_day_goes_on_so()
    {
        var steady = ShopProduct.Create("steady", [.. Enumerable.Range(0, 90).Select(day => (day, 3))], 90);
        var fresh = ShopProduct.Create("new", [.. Enumerable.Range(86, 4).Select(day => (day, 3))], 90);

        var forecasts = await new ServedForecasts(new("shop", _origin, 90, [steady, fresh]), 1, CancellationToken.None)
            .ForecastAsync(90);

        Assert.All(forecasts, forecast => Assert.Equal(84, forecast!.Next28Days, 0.5));
    }

    private static double GetUnits(ProductForecast forecast, string kind) =>
        forecast.Explanation!.Causes.Single(cause => cause.Kind == kind).Units;

    private static ForecastBasis Choose(string basis, string? product, string? category) =>
        new() { ProductId = product, Category = category, Basis = basis, UpdatedAt = default, UpdatedBy = "planner" };

    // Everything sells four times as much in Advent. The star was sold out for half of the last eight weeks.
    private static SeasonalShop CreateShop()
    {
        static double Advent(DateOnly day) => (100 * day.Month) + day.Day is >= 1125 and <= 1222 ? 4 : 1;
        return new SeasonalShop(_origin, 800)
            .Add("gift", day => 3 * Advent(day), 6, "Home / Gifts")
            .Add("star", day => 6 * Advent(day), 1, "Home", day => _origin.DayNumber - day.DayNumber is >= 14 and < 42)
            .Add("new", day => day > _origin.AddDays(-10) ? 2 : 0, 1, "Garden");
    }

    // Between one unit a week and seven a day, varying by week, with double sales on one weekday.
    private static ShopProduct Sell(string id, Random random)
    {
        var (rate, week, lines) = (Math.Exp((random.NextDouble() * 4) - 2), 1.0, new List<(int, int)>());
        for (var day = 0; day < 600; day++)
        {
            week = day % 7 == 0 ? 0.6 + (0.8 * random.NextDouble()) : week;
            lines.AddRange(Enumerable.Repeat((day, 1), Poisson.Sample(random, rate * week * (day % 7 == 5 ? 2 : 1))));
        }

        return ShopProduct.Create(id, [.. lines], 600);
    }
}

using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Launches;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Forecasting;

public sealed class AssortmentForecasterTests
{
    private static readonly DateOnly _origin = new(2026, 9, 30);
    private static readonly DateTimeOffset _now = new(2026, 10, 1, 8, 0, 0, TimeSpan.Zero);

    private static readonly ShopDays _shop = new(
        Enumerable.Range(0, 800).ToDictionary(back => _origin.AddDays(-back), _ => 100L),
        new SalesCalendar([], new Dictionary<(string, DateOnly), double>()));

    [Fact]
    public void Days_on_which_a_size_was_sold_out_or_not_listed_do_not_count_against_it() => AssertDaily(
        [2, 6, 4],
        Forecast([Sell("S", _ => 2), Sell("M", back => back < 45 ? 0 : 6, isOut: true), Sell("L", _ => 4, days: 20)]));

    [Fact]
    public void A_pause_while_the_other_sizes_sell_counts_as_a_stock_out() =>
        AssertDaily([4, 6], Forecast([Sell("S", _ => 4), Sell("M", back => back is > 3 and < 45 ? 0 : 6)]));

    [Fact]
    public void The_last_variant_in_stock_is_forecast_from_its_recent_sales() => AssertDaily(
        [2],
        Forecast([Sell("S", back => back < 200 ? 2 : 4, days: 300), Sell("M", back => back / 200 * 40, true, 300)])
            [..1]);

    [Fact]
    public async Task A_price_cut_affects_neither_other_variants_nor_a_successor()
    {
        static bool IsReduced(int back) => back % 20 >= 10;
        var small = Sell("S", back => IsReduced(back) ? 40 : 10, days: 140);
        var changes = Enumerable.Range(0, 140).Reverse().Select(back =>
            new PriceChange { ProductId = "S", Day = _origin.AddDays(-back), Price = IsReduced(back) ? 50 : 100 });
        var first = _origin.AddDays(15);
        var cut = new PlannedPrice { ProductId = "S", FirstDay = first, Price = 50, UpdatedAt = _now, UpdatedBy = "" };
        var prices = small.Prices with { Price = 100, Changes = [.. changes], Planned = [cut] };
        ProductHistory[] sizes = [small with { Prices = prices }, Sell("M", _ => 20, days: 140)];
        var all = sizes.Concat(Enumerable.Range(0, 20).Select(at => Sell($"{at}", _ => 50, days: 140)));
        var known = await SharedModels.LearnAsync(all.ToAsyncEnumerable, _shop, _origin, new(), default);
        var cleared = small with { Prices = prices with { Price = 50 }, IsRetired = true };
        var plan = new LaunchPlan(new Launch { Id = "new", FirstDay = _origin.AddDays(1), Replaces = "S" }, [cleared]);

        AssertDaily([25, 20, 10], Forecast([.. sizes, Sell("new", _ => 0) with { Launch = plan }], known));
    }

    [Fact]
    public void A_variant_without_sales_follows_its_size_and_colour()
    {
        var forecasts = Forecast(
            [Sell("S red", _ => 2), Sell("M red", _ => 6), Sell("S blue", _ => 1), Sell("M blue", _ => 0, true)]);

        AssertDaily([2, 6, 1, 3], forecasts);
        Assert.Equal(1, forecasts.Sum(one => one.GroupShare!.Value), 1e-9);
        Assert.True(forecasts[3].Outlook!.LevelVariance > forecasts[1].Outlook!.LevelVariance + 0.03);
    }

    [Fact]
    public void A_first_report_of_no_stock_gives_no_demand_to_a_size_that_never_sold()
    {
        static int Once(int back) => back == 9 ? 1 : 0;
        var unsold = Sell("XL", _ => 0) with { StockOuts = [new StockOut { ProductId = "XL", Reported = _origin }] };

        var forecasts = Forecast([Sell("S", Once), Sell("M", Once), unsold]);

        Assert.Equal([0.5, 0.5, 0], forecasts.Select(one => Math.Round(one.GroupShare!.Value, 1)));
    }

    [Fact]
    public async Task A_new_group_takes_the_curve_of_its_category()
    {
        var others = Enumerable.Range(0, 5).SelectMany(number =>
            new[] { Sell("S", _ => 1), Sell("M", _ => 3) }.Select(one => one with { Group = $"g{number}" }));
        var known = await SharedModels.LearnAsync(others.ToAsyncEnumerable, _shop, _origin, new(), default);
        var launch = new LaunchRequest { Units = 560 }.ToLaunch("tee", _origin.AddDays(1));
        ProductHistory[] sizes = [Sell("S", _ => 0), Sell("M", _ => 0)];

        AssertDaily([5, 15], Forecast([.. sizes.Select(one => one with { Launch = new(launch, []) })], known));
    }

    [Fact]
    public void Sales_that_name_only_the_group_are_divided_among_its_variants()
    {
        var parent = Sell("tee", back => back < 14 ? 0 : 20, true) with { IsUnassigned = true, IsRetired = true };

        AssertDaily([5, 15], Forecast([parent, Sell("S", _ => 5, days: 14), Sell("M", _ => 15, days: 14)]));
    }

    [Fact]
    public void A_variant_keeps_its_own_correction_method_and_terms()
    {
        var last = _origin.AddDays(28);
        var doubled = new CorrectionRequest { Factor = 2, FirstDay = _origin, LastDay = last, Reason = "" };
        var small = Sell("S", _ => 2) with
        {
            Corrections = [doubled.ToCorrection(Guid.Empty, "S", "", _now)],
            Method = "ets",
            Supply = new ProductSupply { ProductId = "S", LeadTimeDays = 300, UpdatedAt = _now, UpdatedBy = "" },
        };

        var forecasts = Forecast([small, Sell("M", _ => 6)]);

        AssertDaily([4, 6], forecasts);
        Assert.Equal(("ets", 300), (forecasts[0].Method, forecasts[0].LeadTimeDays));
        Assert.Equal(2, forecasts[0].Outlook!.Units[700], 0.1);
        Assert.Null(forecasts[1].FixedMethod);
    }

    [Fact]
    public void The_variance_of_variants_matches_their_errors()
    {
        var random = new Random(1);
        int Draw(double rate) => Enumerable.Range(0, 40).Count(_ => random.NextDouble() < rate / 40);
        var (squares, variances) = (0.0, 0.0);
        for (var group = 0; group < 20; group++)
        {
            double[] rates = [.. Enumerable.Range(0, 10).Select(_ => 0.02 + (0.5 * random.NextDouble()))];
            var forecasts = Forecast([.. rates.Select((rate, size) => Sell($"{size}", _ => Draw(rate)))]);
            foreach (var (forecast, rate) in forecasts.Zip(rates))
            {
                squares += Math.Pow(Enumerable.Range(0, 28).Sum(_ => Draw(rate)) - forecast.Next28Days, 2);
                variances += forecast.Outlook!.GetVariance(forecast.Next28Days, 0, 28);
            }
        }

        Assert.InRange(squares / variances, 0.7, 1.3);
    }

    [Theory]
    [InlineData(0, 20, false, 10, 10)]
    [InlineData(7, 20, false, 12, 15)]
    [InlineData(28, 20, false, 17, 19)]
    [InlineData(112, 20, false, 20, 20)]
    [InlineData(28, 0, false, 1, 3)]
    [InlineData(28, 0, true, 10, 10)]
    public void Own_sales_take_over_while_a_launch_is_in_stock(int days, int sold, bool isOut, int min, int max)
    {
        var launch = new Launch { Id = "new", FirstDay = _origin.AddDays(1 - days), Like = "M", Factor = 2 };
        var plan = new LaunchPlan(launch, [Sell("S", _ => 5), Sell("M", _ => 5)]);

        var forecast = Forecast([Sell("new", _ => sold, isOut, days) with { Group = null, Launch = plan }]).Single();

        Assert.InRange(forecast.Next28Days / 28, min - 0.1, max + 0.1);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(120)]
    [Trait("Category", "Slow")]
    public async Task A_successor_keeps_the_season_of_its_predecessor(int days)
    {
        var old = Sell("old", back => back < days ? 0 : _origin.AddDays(-back).Month == 2 ? 50 : 10, true, 800)
            with { Group = null, IsRetired = true };
        var steady = Enumerable.Range(0, 5).Select(at => Sell($"{at}", _ => 10, days: 800) with { Group = null });
        var known = await SharedModels.LearnAsync(steady.Append(old).ToAsyncEnumerable, _shop, _origin, new(), default);
        var launch = new Launch { Id = "tee", FirstDay = _origin.AddDays(1 - days), Replaces = "old" };
        var successor = Sell("new", _ => 10, days: days) with { Launch = new(launch, [old]) };

        var outlook = Forecast([successor], known)[0].Outlook!;

        Assert.Equal(10, outlook.Sum(0, 28) / 28, 1.5);
        Assert.Equal(50, outlook.Sum(130, 14) / 14, 10.0);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Quiet_weeks_before_the_season_leave_the_plan_in_place(int sold)
    {
        var old = Sell("old", back => _origin.AddDays(-back).Month is 10 or 11 ? 20 : 0, days: 800);
        var known = await SharedModels.LearnAsync(new[] { old }.ToAsyncEnumerable, _shop, _origin, new(), default);
        var plan = new LaunchPlan(new Launch { Id = "new", FirstDay = _origin.AddDays(-89), Like = "old" }, [old]);

        var forecasts = Forecast([Sell("new", back => back % 2 == 0 ? sold : 0) with { Launch = plan }], known);

        Assert.Equal(20, forecasts[0].Next28Days / 28, 5.0);
    }

    private static void AssertDaily(double[] expected, ProductForecast[] forecasts) => Assert.Equal(
        expected, forecasts.Select(one => one.Next28Days / 28), (one, other) => Math.Abs(one - other) < 0.07 * one);

    private static ProductForecast[] Forecast(ProductHistory[] products, SharedModels? known = null) =>
        new AssortmentForecaster(new DemandForecaster(Options.Create(new ForecastingOptions())))
            .Forecast(products, _shop, known ?? SharedModels.None, _origin, _now);

    // The words of the id are the variant's options. It can be sold out since its last sale.
    private static ProductHistory Sell(string id, Func<int, int> unitsBack, bool isOut = false, int days = 90)
    {
        var sold = Enumerable.Range(0, days).Reverse().Select(back => (Back: back, Units: (long)unitsBack(back)))
            .Where(day => day.Units > 0).ToArray();
        long[] units = [.. sold.Select(day => day.Units)];
        var sales = ProductSales.None(id)
            with { Days = [.. sold.Select(day => _origin.AddDays(-day.Back))], Units = units, Orders = units };
        StockOut[] gaps = isOut ? [new StockOut { ProductId = id }] : [];
        var series = sold is [] ? DemandSeries.Empty : DemandSeries.From(sales, gaps, _shop.Lines, _origin, days);
        return new ProductHistory(sales, series, new ProductPrices { ProductId = id, Category = "Tops" }, null, [])
        {
            Group = "tee",
            Options = id.Split(' ').Index().ToDictionary(option => $"{option.Index}", option => option.Item),
            StockOuts = sold is [] ? gaps : [],
        };
    }
}

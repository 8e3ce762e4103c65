using System.Globalization;
using Ecom.Api.Forecasting;
using Ecom.Forecasting.Events;

namespace Ecom.UnitTests.Forecasting;

[Trait("Category", "Slow")]
public sealed class YearlySeasonTests
{
    private static readonly DateOnly _origin = new(2025, 10, 27);

    private static readonly Dictionary<string, Func<int, double>> _irregular = new()
    {
        ["steady"] = _ => 10,
        ["growth"] = ago => 20 * Math.Pow(0.4, Math.Max(0, ago) / 365.0),
        ["linear growth"] = ago => Math.Max(2, 20 - (Math.Max(0, ago) / 25.0)),
        ["shift"] = ago => ago > 200 ? 4 : 12,
        ["launch"] = ago => ago > 350 ? 0 : ago > 320 ? 30 : 10,
        ["late launch"] = ago => ago > 200 ? 0 : 10,
        ["spike"] = ago => ago is > 130 and < 140 ? 80 : 10,
        ["unreported stock-out"] = ago => ago is > 230 and < 280 ? 0 : 10,
        ["died"] = ago => ago > 120 ? 10 : 0,
        ["died long ago"] = ago => ago > 220 ? 10 : 0,
    };

    public static TheoryData<string> Irregular => [.. _irregular.Keys];

    [Theory]
    [InlineData("2024-11-24", 365)]
    [InlineData("2024-12-31", 366)]
    [InlineData("2024-11-24", 694)]
    [InlineData("2024-12-05", 705)]
    [InlineData("2025-12-26", 1_091)]
    public async Task Advent_keeps_its_edges(string origin, int days)
    {
        var shop = await new SeasonalShop(Day(origin), days).Add("gift", Advent, 30).ForecastAsync();

        shop.AssertYear("gift", period: 7);
        Assert.Equal("shop", shop.Find("gift")[0].Season?.Source);
    }

    [Fact]
    public async Task A_shop_under_a_year_has_no_season() => Assert.All(
        (await new SeasonalShop(_origin, 340).Add("gift", Advent, 5).ForecastAsync()).Find("gift"),
        forecast => Assert.Null(forecast.Season));

    [Theory]
    [MemberData(nameof(Irregular))]
    public async Task What_happened_once_is_no_season(string name)
    {
        foreach (var days in new[] { 390, 800 })
        {
            var shop = await new SeasonalShop(_origin, days)
                .Add("other", _ => 3, 4, "Tea")
                .Add(name, day => _irregular[name](Ago(day)), 1, "Tea")
                .ForecastAsync();

            shop.AssertYear(name, 0.25);
            shop.AssertYear("other");
        }
    }

    [Theory]
    [InlineData(365, 1)]
    [InlineData(800, 1.5)]
    public async Task A_growing_shop_keeps_its_season(int days, double continued)
    {
        // Sales doubled each year. One year cannot show that, and at most 50% is continued.
        var shop = new SeasonalShop(_origin, days)
            .Add("gift", day => 4 * Advent(day) * Math.Pow(Ago(day) > 0 ? 2 : continued, -Ago(day) / 365.0), 10);

        (await shop.ForecastAsync()).AssertYear("gift", 0.25);
    }

    [Theory]
    [InlineData(400)]
    [InlineData(1_000)]
    public async Task A_product_follows_its_category_unless_its_sales_disagree(int days)
    {
        var shop = await new SeasonalShop(_origin, days)
            .Add("tea", _ => 4, 8, "Tea")
            .Add("coat", day => 4 * Winter(day), 8, "Clothes / Coats")
            .Add("linen", day => 12 * (2 - Winter(day)), 1, "Clothes / Coats")
            .Add("new", day => Ago(day) < 21 ? 10 * Winter(day) : 0, 1, "Clothes / Coats")
            .Add("new tea", day => Ago(day) < 21 ? 10 : 0, 1, "Tea")
            .ForecastAsync();

        Assert.All(["tea", "coat", "linen", "new", "new tea"], name => shop.AssertYear(name, 0.35, 52));
        Assert.Equal("product", shop.Find("linen")[0].Season?.Source);
        Assert.Equal("category", shop.Find("new")[0].Season?.Source);
    }

    [Theory]
    [InlineData("Easter", "2023-04-09 2024-03-31 2025-04-20 2026-04-05", -14, -1, 2)]
    [InlineData("Easter", "2023-04-09 2024-03-31 2025-04-20 2026-04-05", -35, 0, 0)]
    [InlineData("Black Friday", "2023-11-24 2024-11-29 2025-11-28", 0, 3, 2)]
    [InlineData("Chinese New Year", "2024-02-10 2025-01-29 2026-02-17", -10, -1, 2)]
    [InlineData("Ramadan", "2023-04-21 2024-04-10 2025-03-30 2026-03-20", -33, -1, 2)]
    public async Task A_peak_moves_with_its_date(string name, string dates, int from, int to, int usual)
    {
        var peak = dates.Split(' ').SelectMany(date => Enumerable.Range(from, to - from + 1).Select(Day(date).AddDays))
            .ToHashSet();
        foreach (var days in new[] { 400, 980 })
        {
            var shop = await new SeasonalShop(_origin, days)
                .Add("tea", _ => 3).Add("sweets", day => peak.Contains(day) ? 12 : usual, 5, "Sweets").ForecastAsync();

            shop.AssertYear("sweets", 0.3, period: 7);
            Assert.Equal([name], shop.Find("sweets")[0].Season!.MovingDates);
        }
    }

    [Theory]
    [InlineData(760)]
    [InlineData(790)]
    [InlineData(820)]
    public async Task Goods_for_one_moving_date_do_not_follow_the_fixed_dates_of_others(int days)
    {
        DateOnly[] easters = [Day("2025-04-20"), Day("2026-04-05"), Day("2027-03-28")];
        var shop = await new SeasonalShop(Day("2026-12-28"), days)
            .Add("tea", _ => 3)
            .Add("seeds", day => day.DayOfYear is > 73 and < 125 ? 10 : 1, 8, "Spring")
            .Add("eggs", day => easters.Any(one => one.DayNumber - day.DayNumber is > 0 and < 22) ? 20 : 0, 1, "Spring")
            .ForecastAsync();

        shop.AssertYear("eggs", 0.2, 52);
    }

    [Theory]
    [InlineData("2025-12-29", 363, false)]
    [InlineData("2025-12-29", 500, true)]
    [InlineData("2025-09-01", 500, false)]
    [InlineData("2025-12-29", 1_000, true)]
    [InlineData("2025-02-20", 1_000, false)]
    [InlineData("2026-01-10", 500, false)]
    public async Task A_dormant_product_returns_with_its_season(string origin, int days, bool isSoldOut)
    {
        var shop = await new SeasonalShop(Day(origin), days)
            .Add("gift", Advent, 5)
            .Add("diary", day => day.Month == 1 ? 20 : 0, isSoldOut: day => isSoldOut && day.Month > 1)
            .ForecastAsync();

        shop.AssertYear("diary");
        shop.AssertYear("gift", 0.25);
    }

    [Fact]
    public async Task Slow_summer_goods_share_a_season_without_a_category()
    {
        var shop = await new SeasonalShop(_origin, 800)
            .Add("tea", _ => 3, 10).Add("hat", day => day.Month is >= 5 and <= 8 ? 0.3 : 0, 20).ForecastAsync();

        shop.AssertYear("hat", 0.25);
        Assert.Equal("similar", shop.Find("hat")[0].Season?.Source);
    }

    [Fact]
    public async Task A_product_that_missed_its_season_is_not_forecast()
    {
        var shop = new SeasonalShop(new(2026, 2, 10), 900)
            .Add("tea", _ => 3).Add("diary", day => day is { Month: 1, Year: < 2026 } ? 20 : 0);

        Assert.Empty((await shop.ForecastAsync()).Find("diary"));
    }

    [Fact]
    public async Task A_product_that_sells_in_its_off_season_is_forecast_to_go_on()
    {
        var shop = new SeasonalShop(_origin, 900)
            .Add("tea", _ => 3).Add("diary", day => day.Month == 1 ? 20 : Ago(day) < 12 ? 10 : 0);

        Assert.InRange((await shop.ForecastAsync()).Find("diary")[0].Next28Days, 200, 360);
    }

    [Fact]
    public async Task A_stock_out_does_not_lower_next_years_peak()
    {
        var shop = new SeasonalShop(_origin, 400)
            .Add("gift", day => 2 * Advent(day), 10)
            .Add("star", day => 8 * Advent(day), isSoldOut: day => day.Month == 12);

        (await shop.ForecastAsync()).AssertYear("star");
    }

    [Theory]
    [InlineData(2023, 2025)]
    [InlineData(2024, 2025)]
    [InlineData(2025, 2025)]
    [InlineData(2023, 2024)]
    public async Task An_entered_season_and_holidays_count_once(int firstYear, int lastYear)
    {
        var shop = new SeasonalShop(_origin, 800);
        shop.Events.AddRange(PublicHolidays.GetEvents("GB", 2023, 2027));
        var holidays = shop.Events.Select(one => one.FirstDay).ToHashSet();
        for (var year = firstYear; year <= lastYear; year++)
        {
            shop.Events.Add(Event(new(year, 11, 25), 28));
        }

        await shop.Add("gift", day => holidays.Contains(day) ? 1 : 3 * Advent(day), 10).ForecastAsync();

        shop.AssertYear("gift", period: 7);
    }

    [Fact]
    public async Task A_past_event_or_promotion_is_not_repeated()
    {
        var shop = new SeasonalShop(_origin, 400);
        shop.Events.Add(Event(new(2025, 2, 1), 28));
        shop.Promotions.Add(new Promotion
        {
            PromotionId = "june",
            Name = "Sale",
            FirstDay = new(2025, 6, 1),
            LastDay = new(2025, 6, 30),
            Discount = 0.3,
            UpdatedAt = default,
            UpdatedBy = "test",
        });

        await shop.Add("tea", day => day is { Year: 2025, Month: 2 or 6 } ? 9 : 3, 10).ForecastAsync();

        shop.AssertYear("tea");
    }

    private static double Advent(DateOnly day) => (100 * day.Month) + day.Day is >= 1125 and <= 1222 ? 5 : 1;

    private static double Winter(DateOnly day) => 1 + (0.7 * Math.Cos(2 * Math.PI * day.DayOfYear / 365));

    private static int Ago(DateOnly day) => _origin.DayNumber - day.DayNumber;

    private static DateOnly Day(string text) => DateOnly.Parse(text, CultureInfo.InvariantCulture);

    private static SalesEvent Event(DateOnly first, int days) => new()
    {
        EventId = $"{first:O}",
        Name = "Fair",
        Kind = "other",
        FirstDay = first,
        LastDay = first.AddDays(days - 1),
        UpdatedAt = default,
        UpdatedBy = "test",
    };
}

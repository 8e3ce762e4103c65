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
        ["launch"] = ago => ago > 280 ? 0 : ago > 250 ? 30 : 10,
        ["late launch"] = ago => ago > 200 ? 0 : 10,
        ["spike"] = ago => ago is > 130 and < 140 ? 80 : 10,
        ["unreported stock-out"] = ago => ago is > 230 and < 280 ? 0 : 10,
        ["died"] = ago => ago > 120 ? 10 : 0,
        ["died long ago"] = ago => ago > 220 ? 10 : 0,
    };

    public static TheoryData<string> Irregular => [.. _irregular.Keys];

    [Theory]
    [InlineData("2025-11-24", 730)]
    [InlineData("2025-12-05", 900)]
    [InlineData("2025-12-26", 1_091)]
    public async Task Advent_keeps_its_edges(string origin, int days)
    {
        var shop = await new SeasonalShop(Day(origin), days).Add("gift", Advent, 30).ForecastAsync();

        shop.AssertYear("gift", 0.25, period: 7);
        Assert.Equal("shop", shop.Find("gift")[0].Season?.Source);
    }

    [Fact]
    public async Task Two_years_that_differ_by_chance_do_not_weaken_their_season()
    {
        var shop = await new SeasonalShop(new(2026, 11, 24), 1_059)
            .Add("gift", day => (100 * day.Month) + day.Day is >= 1125 and <= 1222 ? 5 : 1, 10).ForecastAsync();

        Assert.InRange(shop.GetShare("gift", 0, 28), 0.8, 1.1);
    }

    [Theory]
    [InlineData(365)]
    [InlineData(694)]
    public async Task A_first_Christmas_counts_for_the_most_part(int days)
    {
        var shop = await new SeasonalShop(new(2024, 11, 24), days).Add("gift", Advent, 30).ForecastAsync();

        Assert.InRange(shop.GetShare("gift", 0, 28), 0.55, 1);
        Assert.InRange(shop.GetShare("gift", 35, 280), 0.8, 1.1);
    }

    // The shop grew in two steps to twenty times its size. Its older products are gone.
    [Theory]
    [InlineData(356)]
    [InlineData(380)]
    [InlineData(1_090)]
    public async Task Growth_in_steps_is_no_season_and_ends_in_no_cliff(int days)
    {
        var shop = await new SeasonalShop(_origin, days)
            .Add("old", day => Ago(day) > 356 ? 1 : 0, 8)
            .Add("cream", day => Ago(day) switch { > 356 => 0, > 210 => 1, > 110 => 5, _ => 20 }, 8)
            .ForecastAsync();

        Assert.All([0, 7, 28, 84, 168, 336], first => Assert.InRange(shop.GetShare("cream", first, 7), 0.7, 1.45));
    }

    [Fact]
    public async Task An_old_peak_of_the_shop_counts_little_once_and_in_full_when_it_has_repeated()
    {
        static double Peak(DateOnly day) => day.Month == 6 ? 12 : 3;
        var once = await new SeasonalShop(_origin, 400).Add("tea", Peak, 10).ForecastAsync();
        var twice = await new SeasonalShop(_origin, 800).Add("tea", Peak, 10).ForecastAsync();
        var failed = await new SeasonalShop(_origin, 800)
            .Add("tea", day => day.Year == 2024 ? 3 : Peak(day), 10).ForecastAsync();

        // June begins after 216 days. Without a peak, its share would be a quarter.
        Assert.InRange(once.GetShare("tea", 217, 28), 0.25, 0.45);
        Assert.InRange(twice.GetShare("tea", 217, 28), 0.85, 1.15);
        Assert.InRange(failed.GetShare("tea", 217, 28), 0.2, 0.35);
    }

    [Fact]
    public async Task The_season_of_products_that_are_gone_counts_for_a_new_one()
    {
        var shop = await new SeasonalShop(_origin, 1_090)
            .Add("old", day => Ago(day) > 420 ? 3 * Winter(day) : 0, 10)
            .Add("later", day => Ago(day) is > 200 and <= 420 ? 3 * Winter(day) : 0, 10)
            .Add("new", day => Ago(day) <= 200 ? 3 * Winter(day) : 0, 10)
            .ForecastAsync();

        var months = shop.Find("new")[0].Season!.Months;
        Assert.InRange(months[0] / months[6], 3.5, 7);
    }

    [Theory]
    [InlineData(200)]
    [InlineData(500)]
    public async Task A_short_season_is_over_when_its_sales_are(int days)
    {
        var shop = await new SeasonalShop(_origin, days)
            .Add("tea", _ => 5, 10).Add("fan", day => Ago(day) is >= 14 and < 50 ? 20 : 0).ForecastAsync();

        // The mean of the last four weeks expects 280.
        Assert.InRange(shop.Find("fan")[0].Next28Days, 0, 15);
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

            // A good seller that stopped may have been out of stock, so distant months expect a little of it again.
            shop.AssertYear(name, name.StartsWith("died", StringComparison.Ordinal) ? 3 : 0.25);
            Assert.InRange(shop.Find(name).Sum(one => one.Next28Days) - (28 * _irregular[name](0)), -60, 60);
            shop.AssertYear("other", 0.25);
        }
    }

    [Fact]
    public async Task A_growing_shop_keeps_its_season()
    {
        // Sales doubled each year, and at most 50% is continued.
        var shop = new SeasonalShop(_origin, 800)
            .Add("gift", day => 4 * Advent(day) * Math.Pow(Ago(day) > 0 ? 2 : 1.5, -Ago(day) / 365.0), 10);

        (await shop.ForecastAsync()).AssertYear("gift", 0.25);
    }

    [Fact]
    public async Task A_product_follows_its_category_unless_its_sales_disagree()
    {
        var shop = await new SeasonalShop(_origin, 1_000)
            .Add("tea", _ => 4, 8, "Tea")
            .Add("coat", day => 4 * Winter(day), 16, "Clothes / Coats")
            .Add("linen", day => 4 * (2 - Winter(day)), 1, "Clothes / Coats")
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
        var shop = await new SeasonalShop(_origin, 980)
            .Add("tea", _ => 3).Add("sweets", day => peak.Contains(day) ? 12 : usual, 5, "Sweets").ForecastAsync();

        shop.AssertYear("sweets", 0.3, period: 7);
        Assert.Equal([name], shop.Find("sweets")[0].Season!.MovingDates);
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

    // After one season, about half of it is expected again.
    [Theory]
    [InlineData("2025-12-29", 363, false, 0.3)]
    [InlineData("2025-12-29", 500, true, 0.25)]
    [InlineData("2025-09-01", 500, false, 0.3)]
    [InlineData("2025-12-29", 1_000, true, 0.8)]
    [InlineData("2025-02-20", 1_000, false, 0.8)]
    public async Task A_dormant_product_returns_with_its_season(string origin, int days, bool isSoldOut, double least)
    {
        var shop = await new SeasonalShop(Day(origin), days)
            .Add("gift", Advent, 5)
            .Add("diary", day => day.Month == 1 ? 20 : 0, isSoldOut: day => isSoldOut && day.Month > 1)
            .ForecastAsync();

        var january = Day("2026-01-01").DayNumber - Day(origin).DayNumber - 1;
        Assert.InRange(shop.GetShare("diary", january, 31), least, 1.1);
        Assert.InRange(
            shop.Find("diary")[0].Outlook!.Sum(0, 364) - shop.Find("diary")[0].Outlook!.Sum(january, 31), 0, 60);
    }

    [Fact]
    public async Task Slow_summer_goods_have_a_season_without_a_category()
    {
        var shop = await new SeasonalShop(_origin, 800)
            .Add("tea", _ => 3, 10).Add("hat", day => day.Month is >= 5 and <= 8 ? 0.3 : 0, 20).ForecastAsync();

        Assert.InRange(shop.GetShare("hat", 185, 123), 0.65, 1.1);
        Assert.InRange(shop.Find("hat").Sum(one => one.Outlook!.Sum(0, 140)), 0, 30);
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

        Assert.InRange((await shop.ForecastAsync()).Find("diary")[0].Next28Days, 120, 360);
    }

    [Fact]
    public async Task A_stock_out_does_not_lower_next_years_peak()
    {
        var shop = new SeasonalShop(_origin, 800)
            .Add("gift", day => 2 * Advent(day), 40)
            .Add("star", day => 8 * Advent(day), isSoldOut: day => day is { Year: 2024, Month: 12 });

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

        shop.AssertYear("gift", 0.35, period: 7);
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

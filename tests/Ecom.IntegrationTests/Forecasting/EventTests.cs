using System.Net;
using System.Text;
using System.Text.Json;
using Dapper;
using Ecom.Contracts;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A shop that sells three times as much on each fair, and nothing on the days that it is closed.</summary>
public sealed class EventTests : IAsyncLifetime
{
    private const int Days = 140;

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync()
    {
        _running = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        foreach (var (product, category) in new[] { ("tea", "Drinks / Tea"), ("cola", "Drinks"), ("pen", "Office") })
        {
            await Shop.PublishAsync(Shop.Product(product, stock: 100) with
            {
                Name = $"Best {product}",
                Category = category,
                Price = new Money { Amount = 250, Currency = "GBP", BaseAmount = 250, BaseCurrency = "GBP" },
            });
        }

        await Shop.ConsumedAsync();
        await SellAsync();
        await Shop.ForecastAllAsync();
    }

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Forecasts_include_planned_events_and_training_excludes_past_ones()
    {
        var before = await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast");
        await PutAsync("""
            name,kind,firstDay,lastDay
            Fair,other,2026-07-20,
            Fair,other,2026-08-19,
            Fair,other,2026-09-18,
            Fair,other,2026-10-18,
            Fair,other,2026-11-17,
            Fair,other,2026-12-02,
            Stocktaking,closed,2026-09-30,2026-10-01
            Stocktaking,closed,2026-12-09,2026-12-10
            """, taken: 8);

        await Shop.SettleAsync();
        var forecast = await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast");
        Assert.Equal(0, forecast.Days.Single(day => day.Day == new DateOnly(2026, 12, 10)).Expected);

        Assert.InRange(On(forecast, 12, 2), 22, 31);
        Assert.Equal((0, 0), (On(forecast, 12, 9), On(forecast, 12, 10)));
        Assert.Equal(10, On(forecast, 12, 3), 0.3);
        Assert.InRange(On(before, 12, 2), 8, 14);
    }

    [Fact]
    public async Task An_event_is_created_changed_and_deleted()
    {
        const string Path = "/v1/events/closing";
        using var ops = Shop.Service.CreateClient("ops");
        foreach (var category in new[] { "Office", "Drinks" })
        {
            using var sent = await ops.PutAsJsonAsync(Path, new { kind = "closed", firstDay = "2026-11-25", category });
            Assert.True(sent.IsSuccessStatusCode, await sent.Content.ReadAsStringAsync());
        }

        Assert.Equal("Drinks", (await Shop.ReadAsync<JsonElement>(Path)).GetProperty("category").GetString());
        Assert.Single((await Shop.ReadAsync<JsonElement>("/v1/events?from=2026-11-25")).EnumerateArray());
        Assert.Empty((await Shop.ReadAsync<JsonElement>("/v1/events?from=2026-11-26")).EnumerateArray());
        await Shop.SettleAsync();
        Assert.Equal(0, On(await Shop.ReadAsync<Forecast>("/v1/products/cola/forecast"), 11, 25));
        Assert.True(On(await Shop.ReadAsync<Forecast>("/v1/products/pen/forecast"), 11, 25) > 5);

        foreach (var (wrong, why) in new (object, string)[]
        {
            (new { kind = "party", firstDay = "2026-11-25" }, "holiday, closed, other"),
            (new { kind = "other", firstDay = "2026-11-25", lastDay = "2026-11-24" }, "not before the first"),
            (new { kind = "other", firstDay = "2026-11-25", category = "Toys" }, "no product"),
        })
        {
            using var rejected = await ops.PutAsJsonAsync(Path, wrong);
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
            Assert.Contains(why, await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        using var gone = await ops.DeleteAsync(Path);
        Assert.Equal(HttpStatusCode.NoContent, gone.StatusCode);
        using var missing = await ops.DeleteAsync(Path);
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
    }

    [Fact]
    public async Task Totals_are_the_sums_of_the_products()
    {
        var products = (await Shop.ReadAsync<JsonElement>("/v1/forecasts")).EnumerateArray().ToArray();
        double Sum(params string[] ids) => products
            .Where(one => ids.Contains(one.GetProperty("productId").GetString()))
            .Sum(one => one.GetProperty("next28Days").GetDouble());

        var shop = Assert.Single(await ReadTotalsAsync("by=shop"));
        Assert.Equal(3, shop.Products);
        Assert.InRange(shop.Units / Sum("tea", "cola", "pen"), 0.999_999, 1.01);
        Assert.Equal(shop.Units * 250, shop.Revenue!.Value, 1.0);
        Assert.True(shop.Low95 < shop.Low80 && shop.Low80 < shop.Units && shop.Units < shop.High80);
        var categories = await ReadTotalsAsync("by=category");
        Assert.Equal(["Drinks", "Drinks / Tea", "Office"], categories.Select(one => one.Group).Order());
        Assert.Equal(Sum("tea", "cola", "pen"), categories.Sum(one => one.Units), 1e-6);
        var days = await ReadTotalsAsync("by=day");
        Assert.Equal((28, "2026-11-21"), (days.Count, days[0].Group));
        Assert.Equal(shop.Units, days.Sum(one => one.Units), 1e-6);
        Assert.Equal(Sum("tea", "cola"), Assert.Single(await ReadTotalsAsync("category=Drinks")).Units, 1e-6);

        Assert.Equal(["pen"], await FindAsync("category=Office"));
        Assert.Equal(["tea", "cola"], await FindAsync("category=Drinks"));
        Assert.Equal(["cola"], await FindAsync("search=BEST%20CO"));
        Assert.Equal(["cola", "pen", "tea"], await FindAsync("sort=name"));
        Assert.Equal(["pen"], await FindAsync("sort=productId&cursor=1&limit=1"));
        Assert.Empty(await FindAsync("search=%25"));
        foreach (var wrong in new[] { "/v1/forecasts?sort=colour", "/v1/demand?by=weather", "/v1/demand?bye=day" })
        {
            using var rejected = await Shop.Service.CreateClient("read").GetAsync(wrong);
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        }
    }

    [Fact]
    public async Task The_baseline_values_recent_sales_at_the_prices_and_promotions_of_their_days()
    {
        const string Sql = """
            truncate order_lines, price_changes;
            insert into price_changes values ('tea', '2026-11-01', 200), ('tea', '2026-11-10', 250);
            insert into cancelled_orders values ('cancelled');
            insert into promotions values ('half', 'Half', 'drinks', null, '2026-11-15', '2026-11-15', 0.5, now(), '');
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select id, product, day::date + time '12:00', day::date, 2, 80
            from (values ('too old', 'tea', '2026-10-23'), ('first price', 'tea', '2026-10-24'),
                         ('promoted', 'tea', '2026-11-15'), ('not promoted', 'pen', '2026-11-15'),
                         ('new price', 'tea', '2026-11-20'), ('cancelled', 'tea', '2026-11-20'),
                         ('no price', 'gift', '2026-11-20'), ('today', 'tea', '2026-11-21')) as sold (id, product, day)
            """;
        await using var connection = await Shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql);

        var baseline = await Shop.ReadAsync<JsonElement>("/v1/demand/baseline");

        Assert.Equal(2 * (200 + 125 + 250 + 250 + 40), baseline.GetProperty("revenue").GetInt64());
    }

    [Fact]
    public async Task A_category_is_found_in_any_case_and_with_any_separator()
    {
        Assert.Equal(["tea", "cola"], await FindAsync("category=drinks"));
        Assert.Equal(["tea"], await FindAsync("category=DRINKS%3Etea"));
        Assert.Equal(2, Assert.Single(await ReadTotalsAsync("category=drinks/")).Products);

        using var ops = Shop.Service.CreateClient("ops");
        using var promotion = await ops.PutAsJsonAsync(
            "/v1/promotions/tea-week",
            new { category = "drinks/tea", discount = 0.1, firstDay = "2026-12-01", lastDay = "2026-12-07" });
        using var closed = await ops.PutAsJsonAsync(
            "/v1/events/closing", new { category = "drinks/tea", kind = "closed", firstDay = "2026-11-25" });

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (promotion.StatusCode, closed.StatusCode));
        Assert.Single(await Shop.ReadAsync<List<JsonElement>>("/v1/promotions?productId=tea"));
        Assert.Empty(await Shop.ReadAsync<List<JsonElement>>("/v1/promotions?productId=cola"));
        await Shop.SettleAsync();
        Assert.Equal(0, On(await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast"), 11, 25));
        Assert.True(On(await Shop.ReadAsync<Forecast>("/v1/products/cola/forecast"), 11, 25) > 2);
    }

    [Fact]
    public async Task The_links_lead_through_all_pages_and_keep_the_filters()
    {
        using var client = Shop.Service.CreateClient("read");

        var pages = await Pages.ReadAllAsync(client, "/v1/forecasts?category=Drinks&sort=productId&cursor=0&limit=1");

        Assert.Equal(["cola", "tea", ""], Pages.Join(pages, "productId"));
    }

    private static double On(Forecast forecast, int month, int day) =>
        forecast.Days.Single(one => one.Day == new DateOnly(2026, month, day)).Expected;

    private Task<List<Total>> ReadTotalsAsync(string query) => Shop.ReadAsync<List<Total>>($"/v1/demand?{query}");

    private async Task<IEnumerable<string>> FindAsync(string query) =>
        (await Shop.ReadAsync<List<Forecast>>($"/v1/forecasts?{query}")).Select(one => one.ProductId);

    private async Task PutAsync(string sheet, int taken)
    {
        using var content = new StringContent(sheet, Encoding.UTF8, "text/csv");
        using var response = await Shop.Service.CreateClient("ops").PutAsync("/v1/events", content);
        var file = await response.Content.ReadFromJsonAsync<JsonElement>();
        Assert.True(taken == file.GetProperty("taken").GetInt32(), file.ToString());
    }

    // Ten tea, eight pens and four cola a day, a little more or less. A fair is every thirty days.
    private async Task SellAsync()
    {
        const string Sql = """
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select product || back, product, @LastDay - make_interval(days => back), @LastDay::date - back,
                   units * case when back % 30 = 3 then 3 else 1 end + (back * 7 + units) % 3 - 1, 100
            from (values ('tea', 10), ('pen', 8), ('cola', 4)) as sold (product, units),
                 generate_series(0, @Days - 1) as back
            where back not in (50, 51)
            """;

        await using var connection = await Shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { LastDay, Days });
    }

    private sealed record Total(
        string Group, int Products, double Units, double Low80, double High80, double Low95, double? Revenue);
}

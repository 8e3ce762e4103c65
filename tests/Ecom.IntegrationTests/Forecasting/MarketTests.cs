using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Ecom.Contracts.Forecasts;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Competitors' prices, by sheet, by request and by message.</summary>
public sealed class MarketTests : IAsyncLifetime
{
    private const string Prices = "/v1/market-prices";
    private const string Forecast = "/v1/products/tea/price-forecast";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Market_prices_are_forecast_from_their_history()
    {
        // Expensive and cheap months alternate. The other shop always charges a pound more.
        var sheet = new StringBuilder("productId;competitor;day;price\n");
        for (var week = 1; week <= 60; week++)
        {
            var day = LastDay.AddDays(-7 * week).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
            var price = week / 4 % 2 == 0 ? 10 : 8;
            sheet.Append(CultureInfo.InvariantCulture, $"tea;lamps.example;{day};{price},00\n");
            sheet.Append(CultureInfo.InvariantCulture, $"tea;tea.example;{day};{price + 1},00\n");
        }

        sheet.Append("tea;free.example;2026-11-01;0\n");
        for (var time = 0; time < 2; time++)
        {
            using var content = new StringContent(sheet.ToString(), Encoding.UTF8, "text/csv");
            using var sent = await Shop.Service.CreateClient("ops").PostAsync(Prices, content);
            var file = await sent.Content.ReadFromJsonAsync<JsonElement>();
            Assert.Equal(120, file.GetProperty("taken").GetInt32());
            var wrong = Assert.Single(file.GetProperty("wrong").EnumerateArray());
            Assert.Equal("price", wrong.GetProperty("field").GetString());
            Assert.Equal(120, await Shop.CountAsync("market_prices"));
        }

        var response = await Shop.ReadAsync<JsonElement>($"{Forecast}?weeks=4");
        Assert.Equal(JsonValueKind.Null, response.GetProperty("own").ValueKind);
        var weeks = response.GetProperty("market").GetProperty("weeks").EnumerateArray().ToArray();
        Assert.Equal(4, weeks.Length);
        Assert.All(weeks, week => Assert.InRange(week.GetProperty("expected").GetInt64(), 800, 1100));
        Assert.True(weeks[3].GetProperty("low80").GetInt64() < weeks[3].GetProperty("high80").GetInt64());

        // Messages may arrive in any order. The last observation of a day counts.
        await ObserveAsync(Observed(700, hour: 9), 700);
        await ObserveAsync(Observed(1200, hour: 12), 1200);
        await Shop.PublishAsync(Observed(700, hour: 10));
        await ObserveAsync(Observed(500, hour: 12) with { Competitor = "last.example" }, 500);
        var competitors = (await Shop.ReadAsync<JsonElement>(Forecast)).GetProperty("competitors");
        Assert.Contains(competitors.EnumerateArray(), one =>
            one.GetProperty("competitor").GetString() == "new.example" && one.GetProperty("price").GetInt64() == 1200);
    }

    [Fact]
    public async Task Variants_with_the_same_price_share_their_competitors()
    {
        foreach (var (id, pounds) in new[] { ("tea", 9), ("tea-green", 9), ("tea-large", 15) })
        {
            await Shop.PublishAsync(Shop.Product(id, 5) with { Group = "teas", Price = Pounds(pounds) });
        }

        await Shop.ConsumedAsync();
        await ObserveAsync(Observed(700, hour: 9), 700);

        var same = await Shop.ReadAsync<JsonElement>("/v1/products/tea-green/price-forecast");
        var dearer = await Shop.ReadAsync<JsonElement>("/v1/products/tea-large/price-forecast");
        Assert.Equal(700, same.GetProperty("competitors")[0].GetProperty("price").GetInt64());
        Assert.Empty(dearer.GetProperty("competitors").EnumerateArray());
    }

    private async Task ObserveAsync(MarketPriceObserved seen, long price)
    {
        await Shop.PublishAsync(seen);
        await Eventually.ReadAsync(
            () => Shop.ReadAsync<JsonElement>(Forecast),
            sent => sent.GetProperty("competitors").EnumerateArray().Any(one =>
                one.GetProperty("competitor").GetString() == seen.Competitor
                && one.GetProperty("price").GetInt64() == price));
    }

    [Fact]
    public async Task Insufficient_input_is_rejected_with_the_reason()
    {
        await Shop.PublishAsync(Shop.Product("new", stock: 5) with { Price = Pence(900) });
        await Shop.SellAsync("tea", days: 3, unitsOn: _ => 4);
        var forecast = await Shop.ForecastAsync("tea", f => f.HistoryDays == 3);
        Assert.InRange(forecast.Next28Days, 56, 168);

        foreach (var (product, price) in new[] { ("tea", 200), ("new", 900) })
        {
            var own = (await Shop.ReadAsync<JsonElement>($"/v1/products/{product}/price-forecast")).GetProperty("own");
            Assert.Equal(price, own.GetProperty("weeks")[7].GetProperty("expected").GetInt32());
        }

        using var unknown = await Shop.Service.CreateClient("read").GetAsync("/v1/products/lost/price-forecast");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, unknown.StatusCode);

        using var noSales = await Shop.Service.CreateClient("read").GetAsync("/v1/products/new/forecast");
        Assert.Equal(HttpStatusCode.NotFound, noSales.StatusCode);
        Assert.Equal(1, (await Shop.ReadAsync<JsonElement>("/v1/demand"))[0].GetProperty("products").GetInt32());

        foreach (var (price, currency, why) in new[] { (0, "GBP", "More than 0"), (5, "Pound", "ISO 4217") })
        {
            using var rejected = await Shop.Service.CreateClient("ops").PostAsJsonAsync(Prices, new[]
            {
                new { productId = "tea", competitor = "lamps.example", price, currency, observedAt = LastDay },
            });
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
            Assert.Contains(why, await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        Assert.Equal(0, await Shop.CountAsync("market_prices"));
    }

    private static MarketPriceObserved Observed(long price, int hour) => new()
    {
        ProductId = "tea",
        Competitor = "new.example",
        Price = price,
        Currency = "GBP",
        ObservedAt = LastDay.AddHours(hour - 12),
    };
}

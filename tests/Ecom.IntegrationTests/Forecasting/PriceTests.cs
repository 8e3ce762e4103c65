using System.Net;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts.Orders;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A shop that sold twice as much each time that its tea cost a quarter less.</summary>
public sealed class PriceTests : IAsyncLifetime
{
    private const int Days = 112;

    private static readonly Dictionary<string, int> _unitsByProduct = new()
    {
        ["tea"] = 10, ["green"] = 6, ["mint"] = 2, ["pen"] = 8, ["ink"] = 4,
    };

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync()
    {
        _running = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        await Task.WhenAll(Enumerable.Range(0, Days).SelectMany(SoldOn).Select(Shop.PublishAsync));

        await Shop.ConsumedAsync();

        // List prices that arrive after the orders and the first forecast still apply to those orders.
        await Shop.ForecastAllAsync();
        foreach (var product in _unitsByProduct.Keys)
        {
            await Shop.PublishAsync(Shop.Product(product, stock: 100) with
            {
                Category = product is "pen" or "ink" ? "Office" : "Drinks / Tea",
                Price = Pounds(10),
                Cost = Pounds(6),
            });
        }

        await Shop.ForecastAllAsync();
    }

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    private static IEnumerable<OrderPlaced> SoldOn(int daysBack)
    {
        // Tea was on promotion one week in four.
        var isSale = daysBack % 28 is >= 14 and < 21;
        foreach (var (product, units) in _unitsByProduct)
        {
            var isCheap = isSale && product is not ("pen" or "ink");
            var order = Order(
                $"{product}-{daysBack}", product, isCheap ? 2 * units : units, LastDay.AddDays(-daysBack));
            yield return order with
            {
                Lines = [order.Lines[0] with { UnitPrice = isCheap ? Pence(750) : Pounds(10) }],
            };
        }
    }

    [Fact]
    public async Task A_planned_promotion_is_in_the_forecast_and_a_lower_price_can_be_tried()
    {
        Assert.Equal(280, (await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast")).Next28Days, 10.0);
        var prices = await Shop.ReadAsync<JsonElement>("/v1/products/tea/prices");
        Assert.Equal(1000, prices.GetProperty("price").GetInt64());
        Assert.InRange(prices.GetProperty("elasticity").GetProperty("expected").GetDouble(), -2.9, -1.9);

        // Twice as much in one of four weeks.
        await SetPromotionAsync("spring", new
        {
            category = "Drinks", discount = 0.25, firstDay = "2026-11-25", lastDay = "2026-12-01",
        });
        await Shop.SettleAsync();
        var promoted = await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast");
        Assert.InRange(promoted.Next28Days, 330, 370);
        Assert.Equal(2, promoted.Days[5].Expected / promoted.Days[12].Expected, 0.3);
        Assert.Equal(280, (await Shop.ReadAsync<Forecast>("/v1/products/pen/forecast")).Next28Days * 10 / 8, 15.0);

        var response = await WhatIfAsync("tea", new { price = 750 }, HttpStatusCode.OK);
        var (today, changed) = (response.GetProperty("today"), response.GetProperty("changed"));
        Assert.Equal(2, Units(changed) / Units(today), 0.3);

        // Revenue rises by half, minus the 100 of 700 units that are lost before an order can arrive.
        Assert.Equal(1.3, changed.GetProperty("revenue").GetDouble() / today.GetProperty("revenue").GetDouble(), 0.15);
        Assert.True(changed.GetProperty("order").GetInt32() > today.GetProperty("order").GetInt32());

        var planning = new PlanningClient(Shop.Service.CreateClient("read"));
        var client = await planning.AskWhatIfAsync("tea", new PriceChangeRequest { Price = 750 });
        Assert.Equal(Units(changed), client.Changed.Units, 1e-6);
        Assert.Equal(promoted.Next28Days, (await planning.GetForecastAsync("tea")).Next28Days);
        var rejected = await Assert.ThrowsAsync<EcomRequestException>(
            () => planning.SetPromotionAsync(
                "no", new() { Discount = 0.1, FirstDay = new(2026, 12, 1), LastDay = new(2026, 12, 2) }));
        Assert.Equal(403, rejected.Status);

        // With an elasticity of −2.4 the price of greatest margin is 6 · 2.4 / 1.4, a little over today's.
        var best = await Shop.ReadAsync<JsonElement>("/v1/products/tea/price-advice");
        Assert.InRange(best.GetProperty("advisedPrice").GetInt64(), 900, 1200);
    }

    [Fact]
    public async Task A_planned_price_counts_from_its_day_on()
    {
        const string Planned = "/v1/products/tea/prices/2026-12-05";
        using var ops = Shop.Service.CreateClient("ops");
        using var sent = await ops.PutAsJsonAsync(Planned, new { price = 750 });
        Assert.True(sent.IsSuccessStatusCode, await sent.Content.ReadAsStringAsync());

        // Twice as much in the second half of four weeks.
        await Shop.SettleAsync();
        var forecast = await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast");
        Assert.True(forecast.Next28Days > 320);
        Assert.Equal(2, forecast.Days[14].Expected / forecast.Days[13].Expected, 0.3);
        Assert.Equal(0, (await Shop.ReadAsync<JsonElement>("/v1/products/tea/forecast"))
            .GetProperty("promotedDays").GetInt32());
        var prices = await Shop.ReadAsync<JsonElement>("/v1/products/tea/prices");
        Assert.Equal(750, prices.GetProperty("planned")[0].GetProperty("price").GetInt64());
        Assert.InRange(prices.GetProperty("expectedPrice").GetInt64(), 800, 860);

        // A different price from tomorrow replaces the planned one.
        var response = await WhatIfAsync("tea", new { price = 1000 }, HttpStatusCode.OK);
        Assert.Equal(280, Units(response.GetProperty("changed")), 12.0);
        Assert.Equal(forecast.Next28Days, Units(response.GetProperty("today")), 1e-3);

        foreach (var (path, price, why) in new[]
        {
            (Planned, 0, "above 0"),
            (Planned, 90_000, "At most twice"),
            ("/v1/products/lost/prices/2026-12-05", 750, "No such product"),
            ("/v1/products/tea/prices/2026-11-05", 750, "This day is over"),
        })
        {
            using var rejected = await ops.PutAsJsonAsync(path, new { price });
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
            Assert.Contains(why, await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        using var gone = await ops.DeleteAsync(Planned);
        Assert.Equal(HttpStatusCode.NoContent, gone.StatusCode);
        await Shop.SettleAsync();
        Assert.True((await Shop.ReadAsync<Forecast>("/v1/products/tea/forecast")).Next28Days < 300);
    }

    [Fact]
    public async Task Invalid_input_is_rejected_with_the_reason()
    {
        await SetPromotionAsync("office", new
        {
            category = "Office", discount = 0.1, firstDay = "2026-12-05", lastDay = "2026-12-10",
        });
        (string Promotion, string Why)[] wrong =
        [
            ("""{"discount":0.1,"firstDay":"2026-12-03","lastDay":"2026-12-02"}""", "not before the first"),
            ("""{"discount":20,"firstDay":"2026-12-02","lastDay":"2026-12-02"}""", "0.2 is 20 %"),
            ("""{"discount":0.1,"firstDay":"2026-12-02","lastDay":"2026-12-02","category":"Toys"}""", "No product"),
            ("""{"discount":0.1,"firstDay":"2026-12-02","lastDay":"2026-12-02","products":["lost"]}""", "Not all of"),
            ("""{"discount":0.1,"firstDay":"2026-12-10","lastDay":"2026-12-12","products":["pen"]}""", "\"office\""),
        ];
        foreach (var (promotion, why) in wrong)
        {
            using var rejected = await Shop.Service.CreateClient("ops").PutAsync(
                "/v1/promotions/wrong", new StringContent(promotion, null, "application/json"));
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
            var problem = await rejected.Content.ReadFromJsonAsync<JsonElement>();
            var field = problem.GetProperty("errors").EnumerateObject().Single();
            Assert.Contains(why, field.Value[0].GetString(), StringComparison.Ordinal);
        }

        var known = await Shop.ReadAsync<JsonElement>("/v1/promotions?productId=pen");
        Assert.Equal("office", Assert.Single(known.EnumerateArray()).GetProperty("promotionId").GetString());

        await WhatIfAsync("tea", new { price = 0 }, HttpStatusCode.BadRequest);
        await WhatIfAsync("tea", new { price = 100 }, HttpStatusCode.BadRequest);
        await WhatIfAsync("tea", new { leadTimeDays = 366 }, HttpStatusCode.BadRequest);
        await WhatIfAsync("unknown", new { price = 900 }, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Forecasts_are_compared_with_actual_sales()
    {
        for (var day = 1; day <= 28; day++)
        {
            await Shop.PublishAsync(Order($"later-{day}", "tea", 7, LastDay.AddDays(day)));
        }

        await Shop.ConsumedAsync();
        await Shop.PassAsync(28);
        await Shop.ForecastAllAsync();
        var rows = await Shop.ReadAsync<JsonElement>("/v1/accuracy?by=product");
        Assert.Equal(_unitsByProduct.Count, rows.GetArrayLength());

        var tea = rows[0];
        Assert.Equal(("tea", 196), (tea.GetProperty("group").GetString(), tea.GetProperty("sold").GetInt32()));
        Assert.Equal(0.43, tea.GetProperty("wape").GetDouble(), 0.1);
        Assert.Equal(tea.GetProperty("wape").GetDouble(), tea.GetProperty("bias").GetDouble(), 1e-9);
        var category = await Shop.ReadAsync<JsonElement>("/v1/accuracy?by=category");
        Assert.Equal("Drinks / Tea", category[0].GetProperty("group").GetString());
        using var wrong = await Shop.Service.CreateClient("read").GetAsync("/v1/accuracy?by=weather");
        Assert.Equal(HttpStatusCode.BadRequest, wrong.StatusCode);
    }

    [Fact]
    public async Task A_manual_correction_records_its_author_reason_and_effect()
    {
        using var ops = Shop.Service.CreateClient("ops");
        var correction = new { factor = 2, firstDay = "2026-11-21", lastDay = "2026-11-27", reason = "on television" };
        using var made = await ops.PostAsJsonAsync("/v1/products/pen/corrections", correction);
        Assert.True(made.IsSuccessStatusCode, await made.Content.ReadAsStringAsync());
        using var again = await ops.PostAsJsonAsync("/v1/products/pen/corrections", correction);
        Assert.Equal(HttpStatusCode.BadRequest, again.StatusCode);
        foreach (var (product, wrong) in new (string, object)[]
        {
            ("unknown", correction),
            ("pen", correction with { firstDay = "2026-11-01", lastDay = "2026-11-02" }),
            ("pen", correction with { firstDay = "2026-12-01", lastDay = "2026-12-01", reason = "\0" }),
        })
        {
            using var rejected = await ops.PostAsJsonAsync($"/v1/products/{product}/corrections", wrong);
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        }

        // An invalid price does not cause an order to be lost.
        await Shop.PublishAsync(Shop.Product("gold", stock: 1) with { Price = Pence(1_000_000_000_000_000) });
        await Shop.ConsumedAsync();
        await Shop.PublishAsync(Order("gold", "gold", 100_000, LastDay));
        await Shop.SettleAsync();
        Assert.Equal(1, await Shop.CountAsync("order_lines where product_id = 'gold'"));

        // Twice eight a day for one week of four.
        Assert.InRange((await Shop.ReadAsync<Forecast>("/v1/products/pen/forecast")).Next28Days, 270, 290);
        await Shop.PassAsync(8);
        await Shop.PublishAsync(Order("seen", "pen", 100, LastDay.AddDays(2)));
        await Shop.SettleAsync();
        var kept = await Shop.ReadAsync<JsonElement>("/v1/corrections?productId=pen");

        Assert.True(kept[0].GetProperty("sold").GetInt32() > 0);
        Assert.True(kept[0].GetProperty("hasHelped").GetBoolean());
        Assert.Equal(112, kept[0].GetProperty("corrected").GetDouble(), 6.0);
        Assert.Equal(("client-ops", "on television"), (
            kept[0].GetProperty("madeBy").GetString(), kept[0].GetProperty("reason").GetString()));
        using var gone = await ops.DeleteAsync($"/v1/corrections/{kept[0].GetProperty("correctionId").GetString()}");
        Assert.Equal(HttpStatusCode.NoContent, gone.StatusCode);
    }

    private async Task SetPromotionAsync(string id, object promotion)
    {
        using var sent = await Shop.Service.CreateClient("ops").PutAsJsonAsync($"/v1/promotions/{id}", promotion);
        Assert.True(sent.IsSuccessStatusCode, await sent.Content.ReadAsStringAsync());
    }

    private async Task<JsonElement> WhatIfAsync(string product, object change, HttpStatusCode status)
    {
        using var response = await Shop.Service.CreateClient("read").PostAsJsonAsync(
            $"/v1/products/{product}/what-if", change);
        Assert.Equal(status, response.StatusCode);
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }

    private static double Units(JsonElement plan) => plan.GetProperty("units").GetDouble();
}

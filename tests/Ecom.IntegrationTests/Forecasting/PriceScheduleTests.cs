using System.Text.Json.Nodes;
using Ecom.Client;
using Ecom.Contracts.Orders;
using Ecom.Forecasting.Algorithms.Pricing;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Markdowns and price tests. Today is 21 November 2026.</summary>
public sealed class PriceScheduleTests : IAsyncLifetime
{
    private RunningForecasting _shop = null!;

    private PlanningClient Client => new(_shop.Service.CreateClient("read"));

    public async Task InitializeAsync() => _shop = await StartAsync();

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task Reorders_resume_after_the_last_day_of_a_markdown()
    {
        await AddAsync(("coat", 400));
        await _shop.SellAsync("coat", 35, _ => 10);
        await _shop.ForecastAllAsync();
        await PostAsync("markdowns", new { productId = "coat", clearBy = "2026-11-22" }, 201);
        await _shop.PassAsync(1);
        await _shop.StockAsync("coat", 0);
        await _shop.ReviseAsync();
        Assert.Equal(0, await _shop.CountAsync("reorder_proposals where state = 'open'"));

        await _shop.PassAsync(1);
        await _shop.ReviseAsync();

        Assert.Equal(1, await _shop.CountAsync("reorder_proposals where state = 'open'"));
        Assert.InRange((await Client.GetStockHealthAsync().SingleAsync()).RevenueAtRisk!.Value, 1, long.MaxValue);
    }

    [Fact]
    public async Task A_markdown_plans_prices_and_stops_reorders_until_it_is_cancelled()
    {
        await AddAsync(("coat", 400), ("hat", 20), ("scarf", null));
        await _shop.SellAsync("coat", 35, _ => 10);
        await _shop.SellAsync("hat", 35, _ => 10);
        await _shop.ForecastAllAsync();
        await _shop.ReadProposalsAsync(open => open is [{ ProductId: "hat" }], "?state=open");
        await PostAsync("purchasing/orders", new { lines = new[] { new { productId = "coat", quantity = 200 } } }, 201);
        var clearBy = new DateOnly(2026, 12, 26);
        (object Request, int Status, string Text)[] cases =
        [
            (new { productId = "coat", clearBy = "2026-11-01" }, 400, "2026-11-01 is in the past"),
            (new { productId = "scarf", clearBy }, 400, "stock is unknown"),
            (new { category = "Toys", clearBy }, 400, "No product"),
            (new { clearBy }, 400, "exactly one"),
            (new { group = "hat-style", clearBy }, 200, "No markdown is needed"),
            (new { productId = "coat", clearBy = "2026-11-28" }, 200, "cost and margin, cannot clear"),
            (new { productId = "coat", clearBy = "2026-11-30", minPrice = 0 }, 200, "-2 is assumed"),
        ];
        foreach (var (request, status, text) in cases)
        {
            Assert.Contains(text, $"{await PostAsync("markdowns/preview", request, status)}", StringComparison.Ordinal);
        }

        var markdown = await PostAsync("markdowns", new { category = "winter", clearBy }, 201);

        Assert.Equal("scarf", (string?)markdown["plan"]!["skipped"]![0]!["productId"]);
        var coat = (await _shop.ReadAsync<JsonNode>($"/v1/markdowns/{markdown["id"]}/products"))[0]!;
        Assert.Equal(("clears", 600, 400), ($"{coat["outcome"]}", (int)coat["units"]!, (int)coat["stock"]!));
        Assert.Equal(240, (double)coat["withoutMarkdown"]!["leftover"]!, 15.0);
        var prices = await Client.GetMarkdownPricesAsync((Guid)markdown["id"]!).ToListAsync();
        Assert.Equal([160, 150], prices.Select(step => step.Price));
        Assert.Equal(2, await _shop.CountAsync("planned_prices"));
        await _shop.ReadProposalsAsync(open => open.Count == 0, "?state=open");
        Assert.Equal(
            [("healthy", 0), ("healthy", 0)],
            await Client.GetStockHealthAsync().Select(one => (one.State, one.RevenueAtRisk)).ToListAsync());
        await PostAsync("price-tests", new { productId = "hat" }, 409);

        await _shop.PassAsync(2);
        await PostAsync($"markdowns/{markdown["id"]}/cancel", null, 200);

        Assert.Equal(0, await _shop.CountAsync("planned_prices where first_day > '2026-11-22'"));
        Assert.EndsWith(
            "coat,2026-11-22,1.6,2,GBP\r\ncoat,2026-11-23,2,2,GBP\r\n",
            await _shop.Service.CreateClient("read")
                .GetStringAsync($"/v1/markdowns/{markdown["id"]}/prices?format=csv"),
            StringComparison.Ordinal);
        await _shop.ReadProposalsAsync(open => open is [{ ProductId: "hat" }], "?state=open");
    }

    [Fact]
    public async Task A_price_test_is_proposed_cancelled_started_again_and_evaluated()
    {
        await AddAsync(("mug", null), ("mug-red", null));
        await _shop.SellAsync("mug", 28, _ => 36);
        await _shop.ForecastAllAsync();
        await PostAsync("price-tests", new { productId = "mug", testPrice = 200 }, 400);
        var proposed = await PostAsync("price-tests", new { productId = "mug" }, 201);
        await PostAsync("price-tests", new { productId = "mug" }, 409);
        Assert.Matches("A test sets its price", $"{await _shop.ReadAsync<JsonNode>("/v1/price-advice")}");
        await PostAsync($"price-tests/{proposed["id"]}/cancel", null, 200);
        Assert.Equal(0, await _shop.CountAsync("planned_prices"));

        var started = await PostAsync("price-tests", new { productId = "mug", testPrice = 240, weeks = 8 }, 201);
        var id = (Guid)started["id"]!;

        Assert.Equal(
            [240, 200, 240, 200, 240, 200],
            await Client.GetPriceTestPricesAsync(id).Where(step => step.ProductId == "mug-red")
                .Select(step => step.Price).ToListAsync());
        Assert.Equal("incomplete", (string?)(await ReadResultAsync())["outcome"]);
        var offer = new { discount = 0.5, firstDay = "2026-11-30", lastDay = "2026-11-30" };
        using var saved = await _shop.Service.CreateClient("ops").PutAsJsonAsync("/v1/promotions/monday", offer);
        await _shop.PassAsync(57);
        for (var day = 0; day < 56; day++)
        {
            var (units, price) = day == 8 ? (300, 100) : PriceTestDesign.IsTestWeek(day / 7) ? (30, 240) : (36, 200);
            var variant = day % 3 == 0 ? "mug-red" : "mug";
            await _shop.PublishAsync(Order($"test-{day}", variant, units, LastDay.AddDays(2 + day)) with
            {
                Lines = [new OrderLine { ProductId = variant, Quantity = units, UnitPrice = Pence(price) }],
            });
        }

        await _shop.ConsumedAsync();
        var result = await ReadResultAsync();
        Assert.Equal("The higher price earned about 17% more profit, so adopt it.", (string?)result["conclusion"]);
        Assert.Equal(-1, (double)result["elasticity"]!["expected"]!, 0.02);
        Assert.InRange((double)result["chanceOfGain"]!, 0.975, 1);
        await PostAsync($"price-tests/{id}/cancel", null, 409);
        Assert.Equal(2, (await _shop.ReadAsync<JsonArray>("/v1/price-tests?productId=mug")).Count);

        async Task<JsonNode> ReadResultAsync() => (await _shop.ReadAsync<JsonNode>($"/v1/price-tests/{id}"))["result"]!;
    }

    private async Task AddAsync(params (string Id, int? Stock)[] products)
    {
        foreach (var (id, stock) in products)
        {
            await _shop.PublishAsync(_shop.Product(id, stock) with
            {
                Price = Pounds(2), Cost = Pounds(1), Category = "Winter / Wear", Group = $"{id.Split('-')[0]}-style",
            });
        }

        await _shop.ConsumedAsync();
    }

    private async Task<JsonNode> PostAsync(string path, object? body, int status)
    {
        using var response = await _shop.Service.CreateClient("admin").PostAsJsonAsync($"/v1/{path}", body);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True((int)response.StatusCode == status, $"{path}: {response.StatusCode} {text}");
        return JsonNode.Parse(text)!;
    }
}

using System.Net;
using System.Text.Json.Nodes;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts.Catalogue;
using Ecom.Ingestion;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Variants, bundles, locations and launches.</summary>
public sealed class AssortmentTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly DateOnly _today = DateOnly.FromDateTime(LastDay.UtcDateTime).AddDays(1);

    [Fact]
    public async Task Sizes_locations_and_bundles_are_planned_as_a_shop_sends_them()
    {
        var broker = (await backends.CreateVirtualHostAsync()).ToString();
        await using var shop = await StartAsync(("ConnectionStrings:RabbitMq", broker));
        await using var ingestion = await StartIngestionAsync(shop, broker);
        using var sender = ingestion.CreateClient("admin");
        await PutAsync("tee-M", """{"name": "Tee M", "stock": 3}""");
        await PutAsync("mug", """{"name": "Mug", "stock": 400, "location": "north"}""");
        await PutAsync("mug", """{"stock": 5, "location": "south"}""");
        await PutAsync("part", """{"name": "Part", "stock": 10}""");
        await PutAsync("kit", """{"name": "Kit", "stock": 1, "components": [{"product_id": "part", "quantity": 2}]}""");
        var products = JsonNode.Parse("""
            [{"product_id": "tee", "sku": "tee-M", "quantity": 5, "price": 1},
             {"product_id": "mug", "quantity": 10, "price": 1}, {"product_id": "kit", "quantity": 3, "price": 1}]
            """);
        var batch = Enumerable.Range(0, 30).Select(back => new
        {
            type = "track",
            @event = "Order Completed",
            userId = "ann",
            timestamp = LastDay.AddDays(-back),
            properties = new { order_id = $"o{back}", total = 18, currency = "GBP", products },
        });
        using var sent = await sender.PostAsJsonAsync("/v1/batch", new { batch });
        await AssertCountAsync(shop, "demand_lines where product_id <> 'kit'", 90);
        await shop.ForecastAllAsync();

        Assert.Equal(["part", "tee-M"], await ProposedAsync(shop));
        Assert.Equal(5 * 28, await UnitsAsync(shop, "tee-M"), 1.0);
        Assert.Equal(6 * 28, await UnitsAsync(shop, "part"), 1.0);
        Assert.Equal(21 * 28, (double)(await shop.ReadAsync<JsonNode>("/v1/demand?by=shop"))[0]!["units"]!, 3.0);
        var mug = await shop.ReadAsync<JsonNode>("/v1/products/mug/stock");
        Assert.Equal((405, 5), ((int)mug["stock"]!, (int)mug["stockByLocation"]!["south"]!));
        Assert.Empty(await shop.ReadAsync<JsonArray>("/v1/stock-health?state=unsold"));

        await PutAsync("tee-M", """{"group": "tee", "options": {"size": "M"}}""");
        await PutAsync("tee-S", """{"name": "Tee S", "group": "tee", "options": {"size": "S"}, "stock": 9}""");
        await AssertCountAsync(shop, "outlooks where group_share > 0", 2);
        var tee = await new PlanningClient(shop.Service.CreateClient("read")).GetGroupAsync("tee");
        Assert.Equal(5 * 28, tee.Next28Days!.Value, 1.0);
        Assert.Equal(["S", "M"], tee.Curve.Select(size => size.Value));
        Assert.InRange(tee.Curve[0].Share, 0.01, 0.1);
        Assert.Equal(12, (int)(await shop.ReadAsync<JsonNode>("/v1/groups?search=TE&limit=1"))[0]!["stock"]!);

        async Task PutAsync(string id, string json)
        {
            using var response = await sender.PutAsJsonAsync($"/v1/products/{id}", JsonNode.Parse(json));
            response.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task A_slow_size_that_has_just_sold_out_is_replaced()
    {
        await using var shop = await StartAsync();
        foreach (var (size, daysAgo) in new[] { ("37", 50), ("38", 70), ("39", 150), ("40", 250), ("41", 350) })
        {
            await shop.SellAsync(size, 1, _ => 1, until: daysAgo);
            await shop.PublishAsync(shop.Product(size, 0) with { Group = "boot" });
        }

        await shop.SellAsync("laces", 360, _ => 1);
        await shop.ForecastAllAsync();

        Assert.Equal(["37"], await ProposedAsync(shop));

        // The sale is now 56 days old, so sold56Days leaves it out, however old the forecast is.
        shop.Clock.Now = shop.Clock.Now.AddDays(5);
        Assert.Empty(await ProposedAsync(shop));
    }

    [Fact]
    public async Task A_bundle_takes_its_parts_whenever_its_contents_arrive()
    {
        await using var shop = await StartAsync();
        await shop.StockAsync("can", 1000);
        await shop.SellAsync("crate", 30, _ => 1);
        var outdated = Bundle("crate", ("can", 1));
        await shop.PublishAsync(Bundle("crate", ("pack", 4), ("can", 1)));
        await AssertCountAsync(shop, "bundle_parts", 2);
        await shop.PublishAsync(outdated);
        await shop.PublishAsync(Bundle("pack", ("can", 6)));

        await AssertCountAsync(shop, "forecasts where product_id = 'can' and round(next28_days / 28) = 25", 1);
        await AssertCountAsync(shop, "forecasts", 1);
        await shop.PublishAsync(Order("live", "crate", 2, shop.Clock.Now.AddMinutes(1)));
        await AssertCountAsync(shop, "products where stock = 950", 1);
        await shop.PublishAsync(Cancellation("live"));
        await AssertCountAsync(shop, "products where stock = 1000", 1);

        using var http = shop.Service.CreateClient("admin");
        var day = $"{_today:yyyy-MM-dd}";
        var offer = new { discount = 0.2, firstDay = day, lastDay = day, products = new JsonArray("crate", "can") };
        var correction = new { factor = 2, firstDay = day, lastDay = day, reason = "TV" };
        using var offers = new StringContent(
            $"id,discount,firstDay,lastDay,products\na,0.2,{day},{day},crate", null, "text/csv");
        using var corrections = new StringContent(
            $"productId,factor,firstDay,lastDay,reason\ncrate,3,{day},{day},TV", null, "text/csv");
        await AssertWarnsAsync(await http.PostAsJsonAsync("/v1/promotions/preview", offer));
        await AssertWarnsAsync(await http.PutAsJsonAsync("/v1/promotions/a", offer));
        await AssertWarnsAsync(await http.PutAsync("/v1/promotions", offers));
        await AssertWarnsAsync(await http.PostAsJsonAsync("/v1/products/crate/corrections", correction));
        await AssertWarnsAsync(await http.PutAsync("/v1/corrections", corrections));

        await shop.PublishAsync(Bundle("crate"));
        await AssertCountAsync(shop, "forecasts where product_id = 'crate'", 1);
        await AssertCountAsync(shop, "forecasts", 1);

        static async Task AssertWarnsAsync(HttpResponseMessage response) => Assert.Matches(
            "bundles such as .*crate", await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());

        ProductChanged Bundle(string id, params (string Id, int Units)[] parts) => shop.Product(id, null) with
        {
            Components = [.. parts.Select(part => new BundleComponent { ProductId = part.Id, Quantity = part.Units })],
        };
    }

    [Fact]
    public async Task Launches_are_proposed_before_their_first_sale_and_bad_ones_are_explained()
    {
        await using var shop = await StartAsync();
        using var http = shop.Service.CreateClient("admin");
        var planner = new PlanningClient(http);
        await shop.PublishAsync(shop.Product("old", 30));
        await shop.PublishAsync(shop.Product("new", 0) with { AvailableFrom = shop.Clock.Now.AddDays(4) });
        await shop.PublishAsync(shop.Product("book", 0));
        await shop.PublishAsync(shop.Product("cap-S", 0) with { Group = "cap" });
        await shop.PublishAsync(shop.Product("cap-M", null) with { Group = "cap" });
        await AssertCountAsync(shop, "products where group_id = 'cap' or name not like 'cap%'", 5);
        await RefuseAsync("new", new() { Like = "old" }, "has no sales");
        await planner.PlanLaunchAsync("book", new() { Units = 200, LastDay = _today.AddDays(19) });
        await AssertCountAsync(shop, "forecasts where round(next28_days) = 200", 1);

        await shop.SellAsync("old", 30, _ => 10);
        await planner.PlanLaunchAsync("new", new() { Replaces = "old", FirstDay = _today.AddDays(4) });
        await planner.PlanLaunchAsync("cap", new() { Like = "old", Factor = 0.5 });
        await shop.ForecastAllAsync();

        Assert.Equal(40, await UnitsAsync(shop, "old"), 1.0);
        Assert.Equal(240, await UnitsAsync(shop, "new"), 1.0);
        Assert.Equal(70, await UnitsAsync(shop, "cap-S"), 1.0);
        Assert.Equal(["book", "cap-S", "new"], await ProposedAsync(shop));
        Assert.Equal("launch", Assert.Single((await planner.CompareMethodsAsync("new")).Methods).Method);
        var cap = (await shop.ReadAsync<JsonNode>("/v1/launches?productId=cap-S&limit=1"))[0]!;
        Assert.Equal((1, 1), ((int)cap["weight"]!, (int)cap["productsWithoutStock"]!));
        await RefuseAsync("new", new() { Replaces = "new" }, "cannot replace itself");
        await RefuseAsync("cap-S", new() { Replaces = "cap" }, "a variant of the other");
        await RefuseAsync("old", new() { Like = "cap-S" }, "cycle: old → cap-S → old");
        await RefuseAsync("new", new() { Like = "nothing" }, "No product or group");
        await RefuseAsync("nothing", new() { Like = "old" }, "No product or group");
        await RefuseAsync("new", new() { Like = "old", Units = 5 }, "exactly one");
        await RefuseAsync("new", new() { Units = 5, FirstDay = DateOnly.MaxValue }, "two years ahead");

        await planner.DeleteLaunchAsync("new");
        await shop.ForecastAllAsync();
        Assert.Equal(["book", "cap-S", "old"], await ProposedAsync(shop));
        Assert.Equal(2, await planner.GetLaunchesAsync().CountAsync());

        async Task RefuseAsync(string id, LaunchRequest terms, string reason)
        {
            using var response = await http.PutAsJsonAsync($"/v1/launches/{id}", terms);
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
            var errors = (await response.Content.ReadFromJsonAsync<JsonNode>())!["errors"]!;
            Assert.Contains(reason, (string?)errors[0]![0], StringComparison.Ordinal);
        }
    }

    private static async Task AssertCountAsync(RunningForecasting shop, string rows, int count)
    {
        await shop.SettleAsync();
        Assert.Equal(count, await shop.CountAsync(rows));
    }

    private static async Task<double> UnitsAsync(RunningForecasting shop, string id) =>
        (await shop.ReadAsync<Forecast>($"/v1/products/{id}/forecast")).Next28Days;

    private static async Task<IEnumerable<string>> ProposedAsync(RunningForecasting shop)
    {
        await shop.ReviseAsync();
        return (await shop.ReadProposalsAsync(_ => true, "?state=open")).Select(one => one.ProductId).Order();
    }

    private async Task<ServiceHost> StartIngestionAsync(RunningForecasting shop, string broker) =>
        await ServiceHost.StartAsync(
            builder =>
            {
                builder.Services.AddSingleton<TimeProvider>(shop.Clock);
                builder.AddIngestion();
            },
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings:RabbitMq"] = broker,
            });
}

using System.Net;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts.Orders;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Prices changed every ten days, at an elasticity of -4. The catalogue has only today's 20.00.</summary>
public sealed class PriceAdviceTests : IAsyncLifetime
{
    private const int Days = 140;

    private static readonly long[] _prices = [2200, 1700, 2400, 2000];

    private RunningForecasting _shop = null!;

    private HttpClient Planner => _shop.Service.CreateClient("ops");

    public async Task InitializeAsync() => _shop = await StartAsync();

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task Prices_are_learnt_from_orders_and_advice_follows_the_rules()
    {
        await SellAsync("lamp", (order, _) => order with
        {
            Lines = [order.Lines[0] with { ListPrice = order.Lines[0].UnitPrice }],
        });
        await SellAsync("tee-s", (order, _) => order, "tee");
        await SellAsync("tee-m", (order, _) => order, "tee");
        await _shop.ForecastAllAsync();

        Assert.Equal(-4, await ReadElasticityAsync("lamp") ?? 0, 0.4);
        Assert.Equal(-4, await ReadElasticityAsync("tee-s") ?? 0, 0.4);
        Assert.Equal(280, (await _shop.ReadAsync<Forecast>("/v1/products/lamp/forecast")).Next28Days, 25.0);
        var listed = (await _shop.ReadAsync<JsonElement>("/v1/products/lamp/prices")).GetProperty("listPrices");
        Assert.Equal(
            [.. Enumerable.Range(0, 14).Reverse().Select(at => _prices[at % 4]), 2000],
            listed.EnumerateArray().Select(one => one.GetProperty("price").GetInt64()));

        // At a cost of 17.00, the best price is 17 · 4 / 3.
        var client = new PlanningClient(_shop.Service.CreateClient("read"));
        var all = await client.GetPriceAdviceAsync("Goods").ToListAsync();
        Assert.Equal(["tee-m tee-s", "lamp"], all.Select(one => string.Join(' ', one.ProductIds)));
        Assert.Equal((2300, 1700, 2400, null), (all[1].AdvisedPrice, all[1].MinTried, all[1].MaxTried, all[1].Limit));
        var csv = await _shop.Service.CreateClient("read").GetStringAsync("/v1/price-advice?format=csv&search=lamp");
        Assert.Contains("lamp,lamp,Goods,raise,20,23,", csv, StringComparison.Ordinal);

        using var seen = await Planner.PostAsJsonAsync(
            "/v1/market-prices",
            new[] { new { productId = "lamp", competitor = "a", price = 1500, observedAt = LastDay } });
        Task<PriceAdvice> AdviseAsync(string id) => _shop.ReadAsync<PriceAdvice>($"/v1/products/{id}/price-advice");
        var held = await AdviseAsync("lamp");
        Assert.Equal((2000, "keep", "market"), (held.AdvisedPrice, held.Action, held.Limit));

        await PutAsync("/v1/price-rules", """{"category": "goods", "maxAboveMarket": null, "endings": [99]}""");
        Assert.Equal(2299, (await AdviseAsync("lamp")).AdvisedPrice);
        await PutAsync("/v1/price-rules", """{"maxChange": 0.1}""");
        await PutAsync("/v1/price-rules", """{"maxChange": 0.05}""");
        using var deleted = await Planner.DeleteAsync("/v1/price-rules?category=Goods");
        Assert.Equal(2100, (await AdviseAsync("tee-s")).AdvisedPrice);
        await PutAsync("/v1/price-rules", """{"minMargin": 20}""", HttpStatusCode.BadRequest);
        await PutAsync("/v1/price-rules", """{"category": "Toys"}""", HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Advice_counts_only_the_variants_that_are_in_stock_or_on_order()
    {
        await SellAsync("tee-s", (order, _) => order, "tee");
        await SellAsync("tee-m", (order, _) => order, "tee");
        await _shop.ForecastAllAsync();
        var both = await AdviseAsync();

        await SellOutAsync("tee-s");
        var one = await AdviseAsync();
        await SellOutAsync("tee-m");
        var none = await AdviseAsync();
        await _shop.BuyAsync("tee-m", 500);

        Assert.Equal(("raise", "raise"), (both.Action, one.Action));
        Assert.Equal(0.5, (double)one.Revenue / both.Revenue, 0.05);
        Assert.Equal(("keep", "Keep £20.00. It is sold out, and nothing is on order."), (none.Action, none.Reason));
        Assert.Equal("raise", (await AdviseAsync()).Action);

        Task<PriceAdvice> AdviseAsync() => _shop.ReadAsync<PriceAdvice>("/v1/products/tee-m/price-advice");

        Task SellOutAsync(string id) => _shop.Service.Services.GetRequiredService<StockStore>().UpsertAsync(
            [_shop.Product(id, stock: 0) with { Category = "Goods", Price = Pounds(20), Cost = Pounds(17) }], default);
    }

    [Fact]
    public async Task Coupons_and_other_currencies_show_no_prices_but_a_sheet_of_past_days_does()
    {
        await SellAsync("lamp", (order, price) => price switch
        {
            < 2000 => order with { Coupons = ["FRIEND"] },
            > 2000 => order with { Total = order.Total with { Currency = "USD" } },
            _ => order,
        });
        await _shop.ForecastAllAsync();
        Assert.Null(await ReadElasticityAsync("lamp"));
        Assert.Equal("test", (await _shop.ReadAsync<PriceAdvice>("/v1/products/lamp/price-advice")).Action);

        var lines = Enumerable.Range(0, Days / 10)
            .Select(at => $"lamp,{LastDay.AddDays(-9 - (10 * at)):yyyy-MM-dd},{_prices[at % 4] / 100}\n");
        await PutAsync("/v1/prices", $"productId,firstDay,price\n{string.Concat(lines)}", type: "text/csv");
        await _shop.ForecastAllAsync();
        Assert.Equal(-4, await ReadElasticityAsync("lamp") ?? 0, 0.4);

        using var deleted = await Planner.DeleteAsync("/v1/products/lamp/prices/2026-11-11");
        Assert.Equal(13, await _shop.CountAsync("past_prices"));
    }

    [Theory]
    [InlineData(-1.5)]
    [InlineData(-2.2)]
    public async Task A_markdown_under_fading_demand_shows_the_true_elasticity(double truth)
    {
        int[] cuts = [.. Enumerable.Range(0, 20).Select(at => 40 + (4 * at))];
        await AddAsync("socks", "Basics");
        foreach (var cut in cuts)
        {
            await AddAsync($"dress-{cut}", "Dresses", pounds: 14);
        }

        var sales = _shop.Service.Services.GetRequiredService<SalesStore>();
        for (var day = 0; day < Days; day++)
        {
            var dresses = cuts.Select(cut => Line(
                $"dress-{cut}",
                40 * Math.Exp(-Math.Pow((day - cut + 40) / 70.0, 2)) * (day < cut ? 1 : Math.Pow(0.7, truth)),
                day < cut ? 20 : 14));
            var order = Order($"{day}", "socks", 1, LastDay.AddDays(day + 1 - Days));
            await sales.SaveAsync(order with { Lines = [Line("socks", 2_000, 20), .. dresses] }, default);
        }

        await _shop.ForecastAllAsync();

        Assert.Equal(truth, await ReadElasticityAsync("dress-80") ?? 0, 0.2);
    }

    [Fact]
    public async Task Untried_prices_get_one_test_and_the_other_advice_is_accepted_at_once()
    {
        await SellAsync("lamp", (order, _) => order);
        await SellAsync("tee-s", (order, _) => order, "tee");
        await SellAsync("tee-m", (order, _) => order, "tee");
        foreach (var (id, units) in new[] { ("cup", 20), ("mug", 30) })
        {
            await SellAsync(id, (order, _) => order with { Lines = [Line(id, units, 20)] });
        }

        await _shop.ForecastAllAsync();
        var client = new PlanningClient(_shop.Service.CreateClient("admin"));
        var all = await client.GetPriceAdviceAsync().ToListAsync();

        Assert.Equal(
            ["raise tee-m", "raise lamp", "test mug", "keep cup"], all.Select(one => $"{one.Action} {one.ProductId}"));
        Assert.EndsWith("A test of mug stands for its category.", all[3].Reason, StringComparison.Ordinal);
        Assert.Equal(all[3].Reason, (await _shop.ReadAsync<PriceAdvice>("/v1/products/cup/price-advice")).Reason);
        var large = await _shop.ReadAsync<PriceAdvice[]>($"/v1/price-advice?minGain={all[0].ExpectedGain}");
        Assert.Equal(["tee-m", "mug", "cup"], large.Select(one => one.ProductId));

        var day = new DateOnly(2026, 12, 1);
        var refused = await Assert.ThrowsAsync<EcomRequestException>(
            () => client.AcceptPriceAdviceAsync([all[0], all[1] with { AdvisedPrice = 0 }], day));
        Assert.Equal((400, 0), (refused.Status, await _shop.CountAsync("planned_prices")));
        await client.AcceptPriceAdviceAsync(all, day);
        Assert.Equal(3, await _shop.CountAsync("planned_prices where price = 2300 and first_day = '2026-12-01'"));

        using var recorded = await Planner.PostAsJsonAsync(
            "/v1/price-tests", new { productId = "lamp", testPrice = 2400, firstDay = "2026-09-01", weeks = 8 });
        var after = await _shop.ReadAsync<PriceAdvice>("/v1/products/cup/price-advice");
        Assert.Equal((2100, 0.9), (after.AdvisedPrice, after.ChanceOfGain));
    }

    private static OrderLine Line(string id, double units, int pounds) =>
        new() { ProductId = id, Quantity = (int)Math.Round(units), UnitPrice = Pounds(pounds) };

    private async Task AddAsync(string id, string category, int pounds = 20) =>
        await _shop.Service.Services.GetRequiredService<StockStore>()
            .UpsertAsync([_shop.Product(id, null) with { Category = category, Price = Pounds(pounds) }], default);

    private async Task SellAsync(string id, Func<OrderPlaced, long, OrderPlaced> change, string? group = null)
    {
        await _shop.PublishAsync(_shop.Product(id, stock: 500) with
        {
            Category = "Goods", Group = group, Price = Pounds(20), Cost = Pounds(17),
        });
        var sales = _shop.Service.Services.GetRequiredService<SalesStore>();
        await Task.WhenAll(Enumerable.Range(0, Days).Select(back =>
        {
            var price = _prices[back / 10 % 4];
            var units = (int)Math.Round(10 * Math.Pow(price / 2000.0, -4));
            var order = Order($"{id}-{back}", id, units, LastDay.AddDays(-back));
            order = change(order with { Lines = [order.Lines[0] with { UnitPrice = Pence(price) }] }, price);
            var total = order.Lines.Sum(line => line.UnitPrice.Amount * line.Quantity);
            var paid = order.Total with { Amount = total, BaseAmount = total };
            return sales.SaveAsync(order with { Total = paid }, default);
        }));
        await _shop.ConsumedAsync();
    }

    private async Task<double?> ReadElasticityAsync(string id) =>
        (await _shop.ReadAsync<JsonElement>($"/v1/products/{id}/prices")).GetProperty("elasticity")
            is { ValueKind: JsonValueKind.Object } found ? found.GetProperty("expected").GetDouble() : null;

    private async Task PutAsync(
        string path, string body, HttpStatusCode status = HttpStatusCode.OK, string type = "application/json")
    {
        using var content = new StringContent(body, null, type);
        using var response = await Planner.PutAsync(path, content);
        Assert.True(response.StatusCode == status, await response.Content.ReadAsStringAsync());
    }
}

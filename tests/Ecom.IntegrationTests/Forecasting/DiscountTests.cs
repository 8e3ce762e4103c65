using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class DiscountTests
{
    [Fact]
    public async Task Expected_revenue_and_margins_are_after_the_usual_discounts()
    {
        // Every order has a coupon of 20 %, so a unit brings in 2.00 and earns 1.00.
        await using var shop = await StartAsync();
        using var http = shop.Service.CreateClient("admin");
        await shop.PublishAsync(shop.Product("tea", 9_000) with { Price = Pence(250), Cost = Pence(100) });
        await shop.PublishAsync(shop.Product("mug", 0) with { Price = Pence(250), Cost = Pence(100) });
        await shop.SellAsync("tea", 35, _ => 10);
        await shop.SellAsync("mug", 35, _ => 10);
        await ExecuteAsync(shop, "update order_lines set list_revenue = 250 * units, has_coupon = true");
        await shop.ForecastAllAsync();
        await shop.ReviseAsync();

        var today = (await PostAsync("products/tea/what-if", new { leadTimeDays = 5 }))["today"]!;
        var promotion = new { discount = 0.1, firstDay = "2026-11-25", lastDay = "2026-11-30" };
        var unpromoted = (await PostAsync("promotions/preview", promotion))["regular"]!;
        var markdown = await PostAsync("markdowns/preview", new { productId = "tea", clearBy = "2026-11-30" });
        var unmarked = markdown["plan"]!["withoutMarkdown"]!;
        (JsonNode Total, double Units)[] totals =
        [
            WithUnits(today), WithUnits(unpromoted), WithUnits((await ReadAsync("demand"))[0]!),
            WithUnits((await ReadAsync("demand?by=day"))[0]!),
            WithUnits((await ReadAsync("outlook"))["year"]!, "expected"),
            WithUnits((await ReadAsync("outlook?productId=tea"))["year"]!, "expected"),
            (await ReadAsync("products/tea/price-advice"), (double)today["units"]!),
            (unmarked, 9_000 - (double)unmarked["leftover"]!),
        ];

        Assert.All(totals, one => Assert.Equal(200, (double)one.Total["netRevenue"]! / one.Units, 2.0));
        Assert.All(totals, one => Assert.Equal(200, (double)one.Total["revenue"]! / one.Units, 2.0));
        Assert.All([today, unpromoted], one => Assert.Equal(100, (double)one["margin"]! / (double)one["units"]!, 1.0));
        var soldOut = (await ReadAsync("stock-health")).AsArray().Single(one => $"{one!["productId"]}" == "mug")!;
        Assert.Equal(200, (double)soldOut["netRevenueAtRisk"]! / 28 / (double)soldOut["expectedPerDay"]!, 5.0);

        static (JsonNode, double) WithUnits(JsonNode total, string field = "units") => (total, (double)total[field]!);

        Task<JsonNode> ReadAsync(string path) => shop.ReadAsync<JsonNode>($"/v1/{path}");

        async Task<JsonNode> PostAsync(string path, object body)
        {
            using var response = await http.PostAsJsonAsync($"/v1/{path}", body);
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
        }
    }

    [Theory]
    [InlineData("update order_lines set has_coupon = false", 0)]
    [InlineData("update order_lines set revenue = 0, net_sales = 0", 0)]
    [InlineData("update price_changes set changed_at = '2026-01-01'", 0.2)]
    public async Task A_higher_price_today_or_a_history_without_prices_is_no_discount(string change, double expected)
    {
        await using var shop = await StartAsync();
        await shop.PublishAsync(shop.Product("tea", 9_000) with { Price = Pence(250) });
        await shop.SellAsync("tea", 35, _ => 10);
        await ExecuteAsync(shop, change);

        await shop.ForecastAllAsync();

        Assert.Equal(expected, (double)(await shop.ReadAsync<JsonNode>("/v1/outlook"))["discountShare"]!, 1e-6);
    }

    private static async Task ExecuteAsync(RunningForecasting shop, string sql)
    {
        await shop.ConsumedAsync();
        await using var command = shop.Service.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}

using System.Text.Json.Nodes;
using Ecom.Shops;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class TaxTests
{
    [Fact]
    public async Task Planning_uses_the_default_rate_until_a_domestic_line_states_another()
    {
        await using var shop = await StartAsync();
        using var http = shop.Service.CreateClient("admin");
        shop.Service.Services.GetRequiredService<Shop>()
            .Update(new() { Country = "DE", PricesIncludeTax = true, TaxRate = 0.19m });
        await shop.PublishAsync(shop.Product("kettle", 9_000) with { Price = Pounds(119), Cost = Pounds(90) });
        await shop.SellAsync("kettle", 21, _ => 10);
        await shop.ForecastAllAsync();

        var today = (await PostAsync("products/kettle/what-if", new { leadTimeDays = 5 }))["today"]!;
        var markdown = await PostAsync("markdowns/preview", new { productId = "kettle", clearBy = "2026-11-30" });
        JsonNode[] totals = [today, (await ReadAsync("demand"))[0]!, (await ReadAsync("outlook"))["year"]!];

        Assert.Equal(1_000, (double)today["margin"]! / (double)today["units"]!, 0.5);
        Assert.All(totals, total => Assert.Equal(1.19, (double)total["revenue"]! / (double)total["netRevenue"]!, 1e-4));

        // The cost with tax is 107.10, and the price keeps its ending.
        Assert.Contains("\"floor\":10800", markdown.ToJsonString(), StringComparison.Ordinal);
        using var anyEnding = await http.PutAsJsonAsync("/v1/price-rules", new { endings = Array.Empty<int>() });
        markdown = await PostAsync("markdowns/preview", new { productId = "kettle", clearBy = "2026-11-30" });
        Assert.Equal(10_710, (long)markdown["products"]![0]!["floor"]!);
        Assert.Equal("2026-12-25", (string?)(await ReadAsync("calendar?from=2026-12-25"))[0]!["firstDay"]);

        foreach (var (country, rate, hours) in new[] { ("CH", 0m, 2), ("DE", 0.07m, 1) })
        {
            var order = Order(country, "kettle", 1, LastDay.AddHours(hours));
            await shop.PublishAsync(order with { Country = country, Lines = [order.Lines[0] with { TaxRate = rate }] });
        }

        await shop.ConsumedAsync();
        Assert.Equal(11_121, (long)(await ReadAsync("products/kettle/prices"))["netPrice"]!);

        Task<JsonNode> ReadAsync(string path) => shop.ReadAsync<JsonNode>($"/v1/{path}");

        async Task<JsonNode> PostAsync(string path, object body)
        {
            using var response = await http.PostAsJsonAsync($"/v1/{path}", body);
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
        }
    }
}

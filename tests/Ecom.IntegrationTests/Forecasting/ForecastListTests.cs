using System.Globalization;
using System.Net;
using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests the forecast and demand lists, as files and by category.</summary>
public sealed class ForecastListTests
{
    [Fact]
    public async Task A_category_without_products_is_rejected_and_one_without_sales_is_empty()
    {
        await using var shop = await RunningForecasting.StartAsync();
        await shop.PublishAsync(shop.Product("tea", stock: 5) with { Category = "Drinks / Tea" });
        await shop.ConsumedAsync();

        foreach (var list in new[] { "/v1/forecasts", "/v1/demand" })
        {
            Assert.Empty(await shop.ReadAsync<List<JsonElement>>($"{list}?category=Drinks"));
            Assert.Empty(await shop.ReadAsync<List<JsonElement>>($"{list}?category=Drinks%20/%20Tea"));
            foreach (var (query, field, why) in new[]
            {
                ("category=Toys", "category", "No product is in the category \"Toys\""),
                ("category=Drink&format=csv", "category", "No product is in the category \"Drink\""),
                ("format=xlsx", "format", "json or csv"),
                ("limit=501", "limit", "limit must be between 1 and 500"),
            })
            {
                using var rejected = await shop.Service.CreateClient("read").GetAsync($"{list}?{query}");
                Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
                var errors = (await rejected.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
                Assert.StartsWith(why, errors.GetProperty(field)[0].GetString(), StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public async Task A_file_has_every_row_and_no_formula()
    {
        await using var shop = await RunningForecasting.StartAsync();
        await shop.PublishAsync(shop.Product("tea", stock: 5) with { Name = "=1+1", Category = "@home" });
        await shop.ConsumedAsync();
        await shop.SellAsync("tea", days: 40, _ => 10);
        await Task.WhenAll(Enumerable.Range(0, 21).Select(number => shop.SellAsync($"pen{number}", days: 3, _ => 1)));
        await shop.ForecastAllAsync();
        var tea = await shop.ReadAsync<Forecast>("/v1/products/tea/forecast");

        var forecasts = await ReadFileAsync(shop, "/v1/forecasts?format=csv");
        Assert.Equal(1 + 22, forecasts.Length);
        Assert.Equal(["product", "name", "category", "origin", "next28Days"], forecasts[0].Take(5));
        Assert.Equal(["tea", "\"'=1+1\"", "\"'@home\"", "2026-11-20"], forecasts[1].Take(4));
        Assert.Equal(tea.Next28Days, Number(forecasts[1][4]), 0.001);
        Assert.Equal(tea.ReorderPoint, Number(forecasts[1][Array.IndexOf(forecasts[0], "reorderPoint")]), 0.001);
        Assert.Equal(1 + 2, (await ReadFileAsync(shop, "/v1/forecasts?format=csv&limit=2")).Length);
        Assert.Equal(20, (await shop.ReadAsync<List<Forecast>>("/v1/forecasts")).Count);

        var demand = await ReadFileAsync(shop, "/v1/demand?by=category&category=@home&format=csv");
        Assert.Equal(["category", "products", "units"], demand[0].Take(3));
        Assert.Equal(["\"'@home\"", "1"], demand[1].Take(2));
        Assert.Equal(tea.Next28Days, Number(demand[1][2]), 0.001);
        var days = await ReadFileAsync(shop, "/v1/demand?by=day&format=csv");
        Assert.Equal((1 + 28, "day", "2026-11-21"), (days.Length, days[0][0], days[1][0]));
    }

    private static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);

    private static async Task<string[][]> ReadFileAsync(RunningForecasting shop, string path)
    {
        using var response = await shop.Service.CreateClient("read").GetAsync(path);
        Assert.Equal("text/csv", response.Content.Headers.ContentType?.MediaType);
        var text = await response.Content.ReadAsStringAsync();
        return [.. text.Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(','))];
    }
}

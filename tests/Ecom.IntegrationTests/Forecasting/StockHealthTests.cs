using System.Net;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class StockHealthTests
{
    [Fact]
    public async Task The_worst_stock_is_listed_first_and_the_export_keeps_text_as_text()
    {
        await using var shop = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        string[] selling = ["gone", "leaves", "little", "much", "well"];
        foreach (var product in selling)
        {
            await shop.SellAsync(product, days: 60, unitsOn: _ => 2, until: product == "gone" ? 10 : 0);
        }

        (string Product, int Stock)[] stocks = 
            [("gone", 0), ("leaves", 1), ("little", 3), ("much", 500), ("well", 30), ("dust", 9)];
        foreach (var (product, stock) in stocks)
        {
            await shop.PublishAsync(shop.Product(product, stock) with
            {
                Name = $"=\"{product}\", 1",

                // Before an order could arrive.
                AvailableUntil = product == "leaves" ? LastDay.AddDays(6) : null,
            });
        }

        await shop.ConsumedAsync();
        foreach (var product in selling)
        {
            await shop.ForecastAsync(product, f => f.Next28Days > (product == "leaves" ? 5 : 55.5));
        }

        await shop.PassAsync(3);
        var health = await shop.ReadAsync<List<Health>>("/v1/stock-health");

        Assert.Equal(
            [
                ("gone", "out_of_stock"), ("little", "low"), ("leaves", "low"), ("much", "overstock"),
                ("dust", "unsold"), ("well", "healthy"),
            ],
            health.Select(row => (row.ProductId, row.State)));
        Assert.Equal(6, health[0].UnitsLost!.Value, 0.1);
        Assert.Equal(250, health[3].DaysOfCover!.Value, 0.5);
        Assert.Null(health[4].DaysOfCover);
        var client = shop.Service.CreateClient("read");
        var file = await client.GetStringAsync("/v1/stock-health?format=csv&state=overstock");
        Assert.StartsWith("supplier,product,name,state,stock,underWay,expectedPerDay,daysOfCover,unitsLost,", file);
        Assert.Equal(
            """,much,"'=""much"", 1",overstock,500,0,2,250,,0,0,2027-08-01,2027-07-25,A,,320,,0,""",
            file.Split("\r\n")[1]);
        using var wrong = await client.GetAsync("/v1/stock-health?state=lost");
        Assert.Equal(HttpStatusCode.BadRequest, wrong.StatusCode);
        Assert.StartsWith(
            "supplier,product,name,quantity", await client.GetStringAsync("/v1/reorder-proposals?format=csv"));
    }

    [Fact]
    public async Task The_export_contains_all_products()
    {
        await using var shop = await StartAsync();
        foreach (var at in Enumerable.Range(0, 60))
        {
            await shop.PublishAsync(shop.Product($"p{at}", stock: 5));
        }

        await shop.ConsumedAsync();

        Assert.Equal(50, (await shop.ReadAsync<List<Health>>("/v1/stock-health")).Count);
        var client = shop.Service.CreateClient("read");
        Assert.Equal(61, (await client.GetStringAsync("/v1/stock-health?format=csv")).Count(letter => letter == '\n'));
        Assert.Equal(
            11, (await client.GetStringAsync("/v1/stock-health?format=csv&limit=10")).Count(letter => letter == '\n'));
    }

    private sealed record Health(string ProductId, string State, double? DaysOfCover, double? UnitsLost);
}

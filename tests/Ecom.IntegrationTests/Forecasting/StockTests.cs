using System.Net;
using System.Text.Json;
using Dapper;
using Ecom.Forecasting.Sales;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests the stock level between two reports from the shop.</summary>
public sealed class StockTests
{
    [Fact]
    public async Task Orders_lower_the_stock_until_the_shop_reports_it_again()
    {
        await using var shop = await StartAsync();
        await shop.PublishAsync(shop.Product("tea", stock: 20));
        var sent = shop.Clock.Now;
        await shop.PublishAsync(Order("before", "tea", 4, sent.AddHours(-1)));
        await shop.PublishAsync(Order("after", "tea", 3, sent.AddHours(1)));
        await shop.PublishAsync(Order("void", "tea", 9, sent.AddHours(1)));
        await shop.PublishAsync(Order("history", "tea", 5, sent.AddHours(1)) with { Backfill = true });
        await shop.PublishAsync(Cancellation("void"));
        await shop.ConsumedAsync();
        shop.Clock.Now = sent.AddDays(1);

        Assert.Equal(17, await RefreshStockAsync(shop));
        Assert.Equal([null, 17, 17], await ReadDaysAsync(shop));

        // The shop sends the complete product, whichever field changed.
        await shop.PublishAsync(shop.Product("tea", stock: 20) with { Name = "Green tea" });
        await shop.ConsumedAsync();
        Assert.Equal(17, await RefreshStockAsync(shop));
        Assert.Equal([null, 17, 17], await ReadDaysAsync(shop));

        // A restocked product may have the same stock as before.
        await shop.PublishAsync(shop.Product("tea", stock: 20) with { StockReportedAt = sent.AddHours(2) });
        await shop.ConsumedAsync();
        Assert.Equal(20, await RefreshStockAsync(shop));
        Assert.Equal([null, 20, 20], await ReadDaysAsync(shop));

        await shop.PublishAsync(shop.Product("tea", stock: 50));
        await shop.ConsumedAsync();
        Assert.Equal(50, await RefreshStockAsync(shop));
        Assert.Equal([null, 20, 50], await ReadDaysAsync(shop));

        // Undoing an import restores the earlier report.
        await shop.PublishAsync(
            shop.Product("tea", stock: 20) with { StockReportedAt = sent.AddHours(2), Backfill = true });
        await shop.ConsumedAsync();
        Assert.Equal([null, 20, 20], await ReadDaysAsync(shop));

        var client = shop.Service.CreateClient("read");
        using var unknown = await client.GetAsync("/v1/products/tee/stock");
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
        using var wrong = await client.GetAsync("/v1/products/tea/stock?days=0");
        Assert.Equal(HttpStatusCode.BadRequest, wrong.StatusCode);
    }

    [Fact]
    public async Task An_order_that_is_written_during_the_recount_is_counted()
    {
        await using var shop = await StartAsync();
        await shop.PublishAsync(shop.Product("tea", stock: 20));
        await shop.ConsumedAsync();
        await using var connection = await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        const string Sell = """
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select @id, product_id, told_at + '1 hour', (told_at + '1 hour')::date, @units, 30 from products;
            """;
        await connection.ExecuteAsync(Sell, new { id = "not followed yet", units = 2 });
        await using var order = await connection.BeginTransactionAsync();
        await connection.ExecuteAsync(Sell, new { id = "now", units = 3 });
        await connection.ExecuteAsync("update products set stock = stock - 3");

        var recount = RefreshStockAsync(shop);
        await Eventually.BeTrueAsync(async () =>
            await shop.CountAsync("pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
            == 1);
        await order.CommitAsync();

        Assert.Equal(15, await recount);
    }

    private static async Task<int?> RefreshStockAsync(RunningForecasting shop)
    {
        var store = shop.Service.Services.GetRequiredService<StockStore>();
        await store.SubtractSalesAsync(CancellationToken.None);
        return (await shop.ReadAsync<JsonElement>("/v1/stock-health"))[0].GetProperty("stock").GetInt32();
    }

    private static async Task<IEnumerable<int?>> ReadDaysAsync(RunningForecasting shop)
    {
        var response = await shop.ReadAsync<JsonElement>("/v1/products/tea/stock?days=3");
        return response.GetProperty("days").EnumerateArray()
            .Select(day => day.GetProperty("stock") is { ValueKind: JsonValueKind.Number } stock
                ? stock.GetInt32() : (int?)null);
    }
}

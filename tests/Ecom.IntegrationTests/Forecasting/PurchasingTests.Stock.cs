using Ecom.Api.Forecasting;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.PurchasingShop;

namespace Ecom.IntegrationTests.Forecasting;

// Receipts together with other changes of the stock.
public sealed partial class PurchasingTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_part_that_a_sheet_and_a_report_both_show_is_not_taken_for_the_rest(bool isSheetFirst)
    {
        var (cup, _) = await shop.AddSupplierAsync($"split{isSheetFirst}");
        await UploadAsync(0);
        await UploadAsync(isSheetFirst ? 60 : 0);
        await shop.Running.StockAsync(cup, 65);
        await UploadAsync(60);

        Assert.Equal(40, (await _api.GetStockHealthAsync().SingleAsync(one => one.ProductId == cup)).UnderWay);
        await _api.ReceivePurchaseAsync(cup, [new() { ProductId = cup, ReceivedQuantity = 100 }]);
        await shop.AssertStockAsync(cup, 105);

        Task UploadAsync(int received) => shop.UploadAsync(
            "purchase-orders",
            $"number,productId,quantity,receivedQuantity,expectedOn\n{cup},{cup},100,{received},{Today.AddDays(-1):O}");
    }

    [Fact]
    public async Task A_delivery_locks_its_products_in_the_same_order_as_sales()
    {
        // PostgreSQL sorts these IDs differently from .NET even in the C collation.
        string[] ids = ["\uFF21", "\U00020000"];
        const string Lock = "select from products where product_id = @id for no key update";
        foreach (var id in ids)
        {
            await shop.Running.StockAsync(id, 5);
        }

        var order = await _api.PlacePurchaseAsync(
            new() { Lines = [.. ids.Select(id => Line(id, 10) with { UnitPrice = 100 })] });
        var database = shop.Running.Service.Services.GetRequiredService<NpgsqlDataSource>();
        await using var sale = await database.OpenConnectionAsync();
        await using var transaction = await sale.BeginTransactionAsync();
        await sale.ExecuteAsync(Lock, new { id = ids[0] }, default);

        var receipt = _api.ReceivePurchaseAsync(
            order.Number, [.. ids.Select(id => new ReceivedLine { ProductId = id, ReceivedQuantity = 10 })]);
        await Eventually.BeTrueAsync(async () =>
            await shop.Running.CountAsync($"pg_stat_activity where {sale.ProcessID} = any(pg_blocking_pids(pid))") > 0);
        await sale.ExecuteAsync($"{Lock} nowait", new { id = ids[1] }, default);
        await transaction.CommitAsync();

        await receipt;
        await shop.AssertStockAsync(ids[1], 15);
    }
}

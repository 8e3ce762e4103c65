using Ecom.Import.Sending;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Imports a shop's export files through the real service.</summary>
public sealed class ImportTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    private const string Orders = """
        Name,Email,Financial Status,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku
        #2,b@shop.example,refunded,10.00,2026-03-02 10:00:00 +0100,2,Mug,5.00,MUG
        #1,a@shop.example,paid,20.00,2026-03-01 10:00:00 +0100,1,Mug,5.00,MUG
        #1,a@shop.example,,,,1,Tee,15.00,TEE

        """;

    private const string Products = """
        Handle,Title,Vendor,Variant SKU,Variant Price,Variant Inventory Qty,Status
        mug,Enamel Mug,Acme,MUG,6.00,3,active

        """;

    [Fact]
    public async Task A_shops_orders_and_products_arrive_once()
    {
        var folder = Directory.CreateTempSubdirectory("ecom-import-").FullName;
        try
        {
            string[] files = [Path.Combine(folder, "orders.csv"), Path.Combine(folder, "products.csv")];
            await File.WriteAllTextAsync(files[0], Orders);
            await File.WriteAllTextAsync(files[1], Products);
            using var http = ingestion.Service.CreateClient("ingest");
            var import = new ShopImport(
                new IngestionGateway(http, TimeProvider.System), TimeProvider.System, Path.Combine(folder, "imports"));

            Task<ImportReport> RunAsync() => import.RunAsync(
                files, http.BaseAddress!, new ShopSettings("GBP", "UTC"), false, (_, _, _) => { }, default);

            var first = await RunAsync();
            var second = await RunAsync();

            // Two orders, a refund, two customers.
            Assert.Equal((5, 3, 2), (first.Tally.AcceptedEvents, first.Tally.AcceptedLines, first.Products));
            Assert.Equal((0, 5, 0), (second.Tally.AcceptedEvents, second.Tally.DuplicateEvents, second.ChangedSince));
            Assert.True(first.AddsUp && first.IsGood && second.IsGood);
            Assert.Equal("Enamel Mug", await ingestion.ScalarAsync<string>(
                "select name from products where product_id = 'MUG'"));
            Assert.Equal(3, await ingestion.ScalarAsync<int>("select stock from products where product_id = 'MUG'"));
            Assert.Equal("Tee", await ingestion.ScalarAsync<string>(
                "select name from products where product_id = 'TEE'"));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}

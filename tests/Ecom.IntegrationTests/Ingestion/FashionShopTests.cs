using Ecom.Cli.Import;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Ingestion's orders and customers equal the ground truth of the fashion shop.</summary>
public sealed class FashionShopTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Edits_and_returns_are_applied_and_guests_join_their_accounts()
    {
        var shop = FashionShop.Generate(new FashionOptions { Customers = 120, Days = 200 }, new DateOnly(2025, 9, 1));
        using var http = ingestion.Service.CreateClient("ingest");
        var clock = TimeProvider.System;

        var report = await new SimulationRun(new IngestionGateway(http, clock), clock, _folder.FullName)
            .SendFashionAsync(shop, _ => true, rate: 0, (_, _, _) => { }, default);

        Assert.Empty(report.RejectedProducts);
        Assert.Equal((shop.Truth.Variants.Count, shop.Events.Count), (report.Products, report.Tally.AcceptedEvents));
        Assert.Contains(shop.Truth.Orders, order => order.EditedAt is not null);
        foreach (var order in shop.Truth.Orders)
        {
            var stored = await ingestion.GetAsync($"/v1/orders/{order.OrderId}", "read");
            Assert.Equal(order.CancelledAt is null ? "placed" : "cancelled", stored.GetProperty("status").GetString());
            Assert.Equal(100 * order.Total, stored.GetProperty("total").GetProperty("amount").GetDecimal());
            Assert.Equal(100 * order.Returned.Sum(line => line.Amount), stored.GetProperty("refunded").GetDecimal());
            Assert.Equal(
                order.Lines.Select(line => line.Variant.ProductId).Order(),
                stored.GetProperty("lines").EnumerateArray().Select(one => $"{one.GetProperty("productId")}").Order());
        }

        var joined = shop.Truth.Customers.Values.Count(one => one is { GuestId: not null, RegisteredAt: not null });
        Assert.NotEqual(0, joined);
        await Eventually.ReadAsync(
            () => ingestion.ScalarAsync<long>("select count(*) from merged_customers"), merged => merged == joined);
    }
}

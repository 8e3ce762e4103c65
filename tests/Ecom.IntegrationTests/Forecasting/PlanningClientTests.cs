using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A planner's program, written with the typed client.</summary>
public sealed class PlanningClientTests
{
    private const string Supplier = "Leaf & Co";

    [Fact]
    public async Task A_program_plans_supply_prices_and_events_and_sees_how_it_turned_out()
    {
        await using var shop = await StartAsync();
        await SellAsync(shop);
        var ops = new PlanningClient(shop.Service.CreateClient("ops"));
        var read = new PlanningClient(shop.Service.CreateClient("read"));

        var advice = await read.GetPriceAdviceAsync().SingleAsync(one => one.ProductId == "tea");
        Assert.InRange(advice.AdvisedPrice, 800, 1200);

        await BuyAsync(ops, read);
        await PlanAsync(ops, read);

        // Nothing sells in the next four weeks but one order of 70.
        await shop.PublishAsync(Order("later", "tea", 70, LastDay.AddDays(28)));
        await shop.ConsumedAsync();
        await shop.PassAsync(28);
        await shop.ForecastAllAsync();
        var all = await read.GetAccuracyAsync("product", days: 60).ToListAsync();
        var accuracy = Assert.Single(all, row => row.Group == "tea");
        Assert.Equal((1, 70), (accuracy.Forecasts, accuracy.Sold));
        Assert.Equal((accuracy.Expected - 70) / 70, accuracy.Wape!.Value, 1e-6);
    }

    [Fact]
    public async Task An_order_whose_response_is_lost_is_not_placed_twice()
    {
        await using var shop = await StartAsync();
        await shop.StockAsync("tea", 5);
        using var line = new LossyHandler();
        var services = new ServiceCollection().AddEcomClient(settings =>
            (settings.ForecastingAddress, settings.ApiKey, settings.BackgroundTimeout) =
                (shop.Service.Address, ServiceHost.GetKey("ops"), TimeSpan.FromMinutes(1)));
        services.AddHttpClient(EcomClientExtensions.PlannerClient).AddHttpMessageHandler(() => line);
        await using var provider = services.BuildServiceProvider();
        var planning = provider.GetRequiredService<PlanningClient>();

        line.LosesNext = true;
        await planning.PlacePurchaseAsync(new() { Lines = [new() { ProductId = "tea", Quantity = 40 }] });
        Assert.Equal(1, await shop.CountAsync("purchase_orders"));

        // Idempotent requests are retried.
        line.LosesNext = true;
        Assert.Equal(6, (await planning.SetSupplierAsync(Supplier, new SupplierRequest { PackSize = 6 })).PackSize);
    }

    private static async Task BuyAsync(PlanningClient ops, PlanningClient read)
    {
        await ops.SetSupplierAsync(Supplier, new SupplierRequest { LeadTimeDays = 4, PackSize = 6 });
        await ops.SetSupplyAsync("tea", new SupplyRequest { Supplier = Supplier, UnitCost = 550 });
        var supply = await read.GetSupplyAsync("tea");
        Assert.Equal((Supplier, 4, 6, 550), (supply.Supplier, supply.LeadTimeDays, supply.PackSize, supply.UnitCost));

        var placed = await ops.PlacePurchaseAsync(new() { Lines = [new() { ProductId = "tea", Quantity = 60 }] });
        Assert.Equal(Supplier, placed.Supplier);
        await ops.ReceivePurchaseAsync(placed.Number, [new() { ProductId = "tea", ReceivedQuantity = 24 }]);
        var received = await read.GetPurchasesAsync("partly_received", Supplier).SingleAsync();
        Assert.Equal((60, 24), (received.Lines[0].Quantity, received.Lines[0].ReceivedQuantity));
        Assert.Empty(await read.GetPurchasesAsync("received").ToListAsync());

        var supplier = await read.GetSuppliersAsync().SingleAsync();
        Assert.Equal(
            (Supplier, 4, 6, 1, 1, "client-ops"),
            (supplier.Name, supplier.LeadTimeDays, supplier.PackSize, supplier.Products, supplier.OpenOrders,
                supplier.UpdatedBy));
        var health = Assert.Single(await read.GetStockHealthAsync("overstock", Supplier).ToListAsync());
        Assert.Equal(("tea", 5000 + 24, 36), (health.ProductId, health.Stock, health.UnderWay));
        Assert.Equal(5024 / health.ExpectedPerDay, health.DaysOfCover!.Value, 1e-6);
        Assert.Empty(await read.GetDueOrdersAsync(Supplier).ToListAsync());
    }

    private static async Task PlanAsync(PlanningClient ops, PlanningClient read)
    {
        var (first, last) = (new DateOnly(2026, 12, 5), new DateOnly(2026, 12, 6));
        var fair = await ops.SetEventAsync(
            "fair", new EventRequest { Kind = "other", FirstDay = first, LastDay = last, Category = "Drinks" });
        Assert.Equal(("fair", "Drinks", first, last), (fair.Name, fair.Category, fair.FirstDay, fair.LastDay));
        Assert.Equal([fair], await read.GetEventsAsync(last).ToListAsync());
        Assert.Empty(await read.GetEventsAsync(last.AddDays(1)).ToListAsync());

        await ops.PlanPriceAsync("tea", first, 900);
        var planned = Assert.Single(await read.GetPlannedPricesAsync("tea"));
        Assert.Equal((first, 900), (planned.FirstDay, planned.Price));

        var made = await ops.CorrectAsync(
            "tea", new CorrectionRequest { Factor = 1.5, FirstDay = first, LastDay = last, Reason = "on television" });
        var kept = Assert.Single(await read.GetCorrectionsAsync("tea").ToListAsync());
        Assert.Equal(
            (made.CorrectionId, "tea", 1.5, first, last, "on television", "client-ops", null),
            (kept.CorrectionId, kept.ProductId, kept.Factor, kept.FirstDay, kept.LastDay, kept.Reason, kept.MadeBy,
                kept.HasHelped));
    }

    // Drinks sell twice as much in one week of four, when they cost a quarter less.
    private static async Task SellAsync(RunningForecasting shop)
    {
        const int Days = 112;
        string[] products = ["tea", "green", "mint", "pen", "ink"];
        foreach (var product in products)
        {
            var isDrink = product is not ("pen" or "ink");
            await shop.PublishAsync(shop.Product(product, stock: 5000) with
            {
                Category = isDrink ? "Drinks" : "Office", Price = Pence(1000), Cost = Pence(600),
            });
            await Task.WhenAll(Enumerable.Range(0, Days).Select(back =>
            {
                var (units, price) = isDrink && back % 28 is >= 14 and < 21 ? (20, 750) : (10, 1000);
                var order = Order($"{product}-{back}", product, units, LastDay.AddDays(-back));
                return shop.PublishAsync(order with { Lines = [order.Lines[0] with { UnitPrice = Pence(price) }] });
            }));
        }

        await shop.ForecastAllAsync();
    }

    // Forwards every request to the service and can drop a response.
    private sealed class LossyHandler : DelegatingHandler
    {
        public bool LosesNext { get; set; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            if (!LosesNext)
            {
                return response;
            }

            LosesNext = false;
            response.Dispose();
            throw new HttpRequestException("The connection was reset.");
        }
    }
}

using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts.Orders;
using Ecom.Forecasting.Returns;
using Ecom.Forecasting.Sales;
using Ecom.IntegrationTests.Orders;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Each product has sold 10 a day for 120 days, and its refunds follow ten days after the sale.</summary>
public sealed class ReturnTests(PurchasingShop shop) : IClassFixture<PurchasingShop>
{
    private readonly RunningForecasting _shop = shop.Running;
    private readonly PlanningClient _api = shop.Planning;

    [Fact]
    public async Task A_dress_of_which_half_comes_back_is_bought_half_as_much()
    {
        await _api.SetSupplyAsync("dress", new() { Supplier = "tailor", CoverDays = 60 });

        var dress = await SellAsync("dress", 5, refund => refund);

        Assert.Equal(0.5, dress.Returns!.Rate, 0.01);
        Assert.Equal(new(0, 10, 0, 1_200, 550, 550, null), dress.Returns with { Rate = 0, ResaleShare = 0 });
        Assert.Equal(3_650, dress.GrossDemand, 10.0);
        Assert.Equal(1_825, dress.NetDemand, 50.0);
        Assert.Equal(5, dress.Days[0].Returning, 0.2);
        var due = await _api.GetDueOrdersAsync().SingleAsync(one => one.ProductId == "dress");
        Assert.InRange(due.Quantity, 300, 330);
        Assert.Matches("80 expected to sell .*, 3[45] to come back as returns", due.Reason);
        var plan = await _shop.ReadAsync<BuyingPlan>("/v1/buying-plan?supplier=tailor");
        Assert.InRange(plan.Total.Units, 1_750, 1_950);
        Assert.Equal(0.5, plan.Total.NetForecastUnits / plan.Total.ForecastUnits, 0.02);
        var health = await _api.GetStockHealthAsync().SingleAsync(one => one.ProductId == "dress");
        Assert.Equal(9, health.DaysOfCover!.Value, 0.3);
    }

    [Fact]
    public async Task Refunds_without_an_order_count_and_damaged_goods_are_not_sold_again()
    {
        var vase = await SellAsync(
            "vase", 5, refund => refund with { OrderId = null, Lines = [refund.Lines[0] with { Restocked = false }] });

        Assert.Equal(0.5, vase.Returns!.Rate, 0.03);
        Assert.Equal(3_650, vase.NetDemand, 50.0);
    }

    [Theory]
    [InlineData("coat", true, 550)]
    [InlineData("cape", false, 450)]
    public async Task More_returns_than_sales_are_explained_and_not_counted_on(string id, bool hasOrder, int excess)
    {
        var coat = await SellAsync(id, 15, refund => hasOrder ? refund : refund with { OrderId = null });

        Assert.Matches($"{excess} more units than were sold, so the plan counts on no returns", coat.Returns!.Warning);
        Assert.Equal((coat.GrossDemand, 150), (coat.NetDemand, coat.PlannedOrders[0].Quantity));
    }

    [Fact]
    public async Task A_failed_refund_a_cancelled_order_and_money_alone_return_nothing()
    {
        await SellAsync("skirt", 5, refund => refund);
        var store = _shop.Service.Services.GetRequiredService<ReturnStore>();

        await _shop.PublishAsync(SampleOrder.Replace(Order("skirt-10", "skirt", 10, LastDay.AddDays(-10))));
        await _shop.PublishAsync(Cancellation("skirt-11"));
        await AssertCountAsync("return_versions, cancelled_orders", 1);
        await store.SaveAsync(OrderReturns.From(Refund("skirt", 10, 5)), default);
        await store.SaveAsync(OrderReturns.From(Refund("skirt", 12, 5)), default);
        await store.SaveAsync(OrderReturns.From(Refund("skirt", 13, 5) with { RefundId = "x", Lines = [] }), default);

        Assert.Equal(540, (await LearnAsync("skirt")).Returns!.ReturnedUnits);
    }

    [Fact]
    public async Task Returns_since_the_last_stock_report_are_counted_on()
    {
        await _shop.PublishAsync(_shop.Product("belt", 45) with { ChangedAt = LastDay.AddDays(-3) });
        await AssertCountAsync("products where product_id = 'belt'", 1);

        var belt = await SellAsync("belt", 5, refund => refund);

        Assert.Equal(45 - 30, belt.Stock);
        Assert.Equal(15 + 5, belt.Days[0].Returning, 0.2);
    }

    [Fact]
    public async Task Restocked_returns_are_not_taken_for_a_delivery()
    {
        await _shop.StockAsync("scarf", 2);
        var order = await _shop.BuyAsync("scarf", 12, days: 0);
        _shop.Clock.Now += TimeSpan.FromMinutes(1);
        await _shop.StockAsync("scarf", 10);
        Assert.Empty((await _api.GetStockProjectionAsync("scarf")).Deliveries);

        await _shop.PublishAsync(Refund("scarf", 10, 8) with { RefundedAt = _shop.Clock.Now });
        await AssertCountAsync("return_lines where product_id = 'scarf'", 1);

        Assert.Single((await _api.GetStockProjectionAsync("scarf")).Deliveries);
        await _shop.ReceiveAsync(order, 12);
        await shop.AssertStockAsync("scarf", 22);
    }

    private static OrderRefunded Refund(string product, int age, int units) => new()
    {
        EventId = Guid.NewGuid(),
        RefundId = $"{product}-r{age}",
        OrderId = $"{product}-{age}",
        Lines = [new() { ProductId = product, Quantity = units, UnitPrice = Pounds(2) }],
        Total = Pounds(2 * units),
        RefundedAt = LastDay.AddDays(10 - age),
        ReceivedAt = LastDay,
        PartitionKey = product,
    };

    private async Task<ProjectedStock> SellAsync(string id, int returned, Func<OrderRefunded, OrderRefunded> change)
    {
        await _shop.StockAsync(id, 45);
        await Task.WhenAll(
            Enumerable.Range(10, 110).Select(age => _shop.PublishAsync(change(Refund(id, age, returned)))));
        await _shop.SellAsync(id, 120, _ => 10);
        await AssertCountAsync($"return_lines where product_id = '{id}'", 110);
        return await LearnAsync(id);
    }

    private async Task<ProjectedStock> LearnAsync(string id)
    {
        await _shop.ForecastAllAsync();
        await JobCycle.RunAsync<ReturnJob>(_shop.Service);
        await _shop.ReviseAsync();
        return await _api.GetStockProjectionAsync(id);
    }

    private async Task AssertCountAsync(string rows, int count)
    {
        await _shop.ConsumedAsync();
        Assert.Equal(count, await _shop.CountAsync(rows));
    }
}

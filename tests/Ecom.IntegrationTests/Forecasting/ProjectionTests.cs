using System.Net;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts.Catalogue;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tea sells 10 a day at 5 pounds and costs 2. An order takes 7 days and covers 15.</summary>
public sealed class ProjectionTests : IAsyncLifetime
{
    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    private PlanningClient Reader => new(Shop.Service.CreateClient("read"));

    private PlanningClient Buyer => new(Shop.Service.CreateClient("ops"));

    private DateOnly Today => DateOnly.FromDateTime(Shop.Clock.Now.UtcDateTime);

    // The history is imported, so the forecast stays the same while days pass.
    public async Task InitializeAsync()
    {
        _running = await StartAsync();
        await Task.WhenAll(
            from back in Enumerable.Range(0, 60)
            let order = Order($"o{back}", "tea", 10, LastDay.AddDays(-back))
            select Shop.PublishAsync(order with
            {
                Lines = [order.Lines[0] with { UnitPrice = Pounds(5) }],
                Total = Pounds(50),
                Backfill = true,
            }));
        await Shop.ForecastAllAsync();
    }

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Customers_who_can_wait_are_ordered_for()
    {
        await SendAsync(Tea(20) with { BackordersAllowed = true });

        var (health, proposal) = (await ReadHealthAsync(), (await FindProposalAsync())!);

        Assert.Equal(("low", Today.AddDays(2), 0), (health.State, health.RunsOutOn, health.RevenueAtRisk));
        Assert.Equal(200, proposal.Quantity);
        Assert.DoesNotContain("not ordered", proposal.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_add_on_is_a_row_of_the_forecasts_only_if_it_is_stocked()
    {
        await SendAsync(Tea(20) with { IsAddOn = true, Stock = null });
        Assert.DoesNotContain("tea", $"{await Shop.ReadAsync<JsonElement>("/v1/forecasts")}", StringComparison.Ordinal);

        await SendAsync(Tea(20) with { IsAddOn = true });
        Assert.Contains("tea", $"{await Shop.ReadAsync<JsonElement>("/v1/forecasts")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Imported_stock_is_projected_from_today_with_deliveries_on_their_days()
    {
        await Shop.PassAsync(20);
        await SendAsync(Tea(70) with { ChangedAt = Shop.Clock.Now.AddDays(-363), Backfill = true });
        await SendAsync(Tea(20) with { Backfill = true });
        await Shop.BuyAsync("tea", 500, days: 90);
        await Shop.SettleAsync();

        var (health, proposal) = (await ReadHealthAsync(), (await FindProposalAsync())!);
        Assert.Equal(("low", Today.AddDays(2), Today.AddDays(-5)), (health.State, health.RunsOutOn, health.OrderBy));
        Assert.Equal(("A", 4_000, 130_000), (health.AbcClass, health.StockValue, health.RevenueAtRisk));
        Assert.Equal(
            "20 in stock and 500 on order; 80 expected to sell in the 8 days until the next delivery. Stock is short "
                + "from 13 December, and the 50 that would sell before an order can arrive are not ordered. The "
                + "delivery on 11 March comes too late. 150 more last until 1 January.",
            proposal.Reason);
        var days = (await Reader.GetStockProjectionAsync("tea")).Days;
        Assert.Equal((880, 490), (days.Take(91).Sum(day => day.UnitsLost), days[90].Stock));
        Assert.Equal([null, 70], days.Take(2).Select(day => day.LastYearStock));
        Assert.Equal(50, (await Reader.AskWhatIfAsync("tea", new PriceChangeRequest())).Today.UnitsLost!.Value, 0.01);

        // The shelf is still empty for five days.
        await Buyer.AcceptAsync(proposal.ProposalId);
        Assert.Null(await FindProposalAsync());
        Assert.Equal("low", (await ReadHealthAsync()).State);

        await SendAsync(Tea(1_000));
        var total = Assert.Single(await Shop.ReadAsync<List<JsonElement>>("/v1/stock-health/by-state?abcClass=a"));
        Assert.Equal(20_000, total.GetProperty("excessValue").GetInt64());
        Assert.Empty(await Shop.ReadAsync<List<JsonElement>>("/v1/stock-health?abcClass=B"));
        string[] wrong = ["stock-health?abcClass=D", "stock-health?category=x", "products/tea/stock-projection?days=0"];
        foreach (var path in wrong)
        {
            using var response = await Shop.Service.CreateClient("read").GetAsync($"/v1/{path}");
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        }
    }

    [Fact]
    public async Task A_late_order_counts_until_a_report_shows_it_or_it_is_too_old()
    {
        await SendAsync(Tea(20));
        await Shop.BuyAsync("tea", 200, days: 3);
        await Shop.PassAsync(5);

        Assert.Null(await FindProposalAsync());
        Assert.True(await ReadHealthAsync() is { State: "low", UnderWay: 200, LateUnits: 200 });
        await SendAsync(Tea(180));
        Assert.True(await ReadHealthAsync() is { State: "healthy", UnderWay: 0, LateUnits: 0 });

        await SendAsync(Tea(20));
        await Shop.BuyAsync("tea", 200, days: 1);
        await Shop.PassAsync(30);
        Assert.Null(await FindProposalAsync());
        await Shop.PassAsync(2);
        Assert.Equal(150, (await FindProposalAsync())?.Quantity);
    }

    [Fact]
    public async Task Received_goods_count_once_whether_the_report_comes_before_or_after()
    {
        await SendAsync(Tea(5));
        var order = await Shop.BuyAsync("tea", 1_000, days: 90);

        Assert.Equal(215, await ReceiveAsync(210));
        Assert.Equal(206, await ReceiveAsync(201));
        Assert.Null(await FindProposalAsync());
        await SendAsync(Tea(5) with { Name = "Green tea" });
        Assert.Equal(206, await ReadStockAsync());
        await SendAsync(Tea(200));
        Assert.Equal(200, await ReadStockAsync());

        await SendAsync(Tea(295));
        Assert.Equal(295, await ReceiveAsync(301));

        // The first report was counted before the delivery. The second includes it, but the receipt overtook it.
        var (without, included) = (Tea(290), Tea(390));
        Assert.Equal(395, await ReceiveAsync(401));
        await SendAsync(without);
        Assert.Equal(390, await ReadStockAsync());
        await SendAsync(included);
        Assert.Equal(390, await ReadStockAsync());

        async Task<int> ReceiveAsync(int total)
        {
            Shop.Clock.Now += TimeSpan.FromSeconds(1);
            await Shop.ReceiveAsync(order, total);
            return await ReadStockAsync();
        }
    }

    [Fact]
    public async Task Long_lead_times_and_back_orders_get_their_quantities_and_a_bundle_gets_none()
    {
        await SendAsync(Tea(275));
        await Buyer.SetSupplyAsync("tea", new() { LeadTimeDays = 27 });
        Assert.Equal(145, (await FindProposalAsync())?.Quantity);
        await Buyer.SetSupplyAsync("tea", new() { LeadTimeDays = 90 });
        Assert.Equal(150, (await FindProposalAsync())?.Quantity);
        await SendAsync(Tea(0) with { BackOrders = 4 });
        await SendAsync(Tea(0) with { BackOrders = 9 });
        Assert.True(await FindProposalAsync() is { Quantity: 159, BackOrders: 9, UnitsLost: 900 });

        await SendAsync(Tea(11));
        await SendAsync(Shop.Product("kit", 0) with { Components = [new() { ProductId = "tea", Quantity = 2 }] });
        await Shop.PublishAsync(Order("loose", "tea", 14, Shop.Clock.Now.AddSeconds(1)));
        await Shop.PublishAsync(Order("kits", "kit", 3, Shop.Clock.Now.AddSeconds(1)));
        await Shop.ConsumedAsync();
        Assert.Equal(-9, await ReadStockAsync());
        Assert.Contains("9 owed to customers", (await FindProposalAsync())?.Reason, StringComparison.Ordinal);
        await Shop.PublishAsync(Cancellation("kits"));
        await Shop.SettleAsync();
        Assert.Equal(3, (await ReadHealthAsync()).BackOrders);

        await Shop.PassAsync(31);
        await RecountAsync();
        Assert.Equal(0, await ReadStockAsync());
    }

    [Fact]
    public async Task Placeholder_dates_at_the_ends_of_the_calendar_stop_neither_forecasts_nor_proposals()
    {
        await Shop.RestartAsync("Shop:TimeZone", "Europe/Berlin");
        var never = new DateTimeOffset(9999, 12, 31, 23, 59, 59, TimeSpan.Zero);
        await SendAsync(Shop.Product("draft", 0) with { AvailableFrom = never });
        await SendAsync(Tea(20) with { AvailableFrom = DateTimeOffset.MinValue, AvailableUntil = never });

        Assert.Equal(150, (await FindProposalAsync())?.Quantity);
        await Shop.ForecastAllAsync();
        Assert.Equal(150, (await FindProposalAsync())?.Quantity);
    }

    [Fact]
    public async Task A_delivery_is_recognised_although_imported_bundles_have_used_most_of_it()
    {
        await SendAsync(Shop.Product("kit", 0) with { Components = [new() { ProductId = "tea", Quantity = 9 }] });
        await SendAsync(Tea(20));
        var order = await Shop.BuyAsync("tea", 100, days: 1);
        await Shop.PublishAsync(Order("kits", "kit", 10, Shop.Clock.Now) with { Backfill = true });
        await Shop.ConsumedAsync();
        await SendAsync(Tea(30));

        await Shop.ReceiveAsync(order, 100);

        Assert.Equal(30, await ReadStockAsync());
    }

    private ProductChanged Tea(int stock) => Shop.Product("tea", stock) with { Price = Pounds(5), Cost = Pounds(2) };

    private async Task SendAsync(ProductChanged product)
    {
        await Shop.PublishAsync(product);
        await Shop.ConsumedAsync();
        Shop.Clock.Now += TimeSpan.FromSeconds(1);
    }

    // Returns the stock less back-orders, on which the recount and the history must agree.
    private async Task<int> ReadStockAsync()
    {
        var before = await ReadHealthAsync();
        await RecountAsync();
        var after = await ReadHealthAsync();
        var history = await Shop.ReadAsync<JsonElement>("/v1/products/tea/stock");
        Assert.Equal((before.Stock, before.BackOrders), (after.Stock, after.BackOrders));
        Assert.Equal(before.Stock, history.GetProperty("stock").GetInt32());
        return before.Stock - before.BackOrders;
    }

    private Task RecountAsync() => Shop.Service.Services.GetRequiredService<StockStore>().SubtractSalesAsync(default);

    private async Task<StockHealth> ReadHealthAsync() => await Reader.GetStockHealthAsync().SingleAsync();

    private async Task<ReorderProposal?> FindProposalAsync()
    {
        await Shop.ReviseAsync();
        return await Reader.GetDueOrdersAsync().SingleOrDefaultAsync();
    }
}

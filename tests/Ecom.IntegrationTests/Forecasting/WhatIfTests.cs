using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts.Forecasts;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tea sells three a day, at 10 pounds.</summary>
public sealed class WhatIfTests : IAsyncLifetime
{
    private const string Supply = "/v1/products/tea/supply";

    // Half the price sells twice as much.
    private const string Known = "elasticity = -1, elasticity_deviation = 0, elasticity_own_share = 1";

    // Every total has a standard deviation of 5 %.
    private const string Uncertain = "dispersion = 0, level_variance = 0.0025, drift_variance = 0";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Intervals_cover_the_full_horizon_for_units_revenue_and_margin()
    {
        await Shop.RestartAsync("Forecasting:HorizonDays", "56");
        await SellAsync(stock: 500);
        await SeedAsync(Known);
        await SeedAsync(Uncertain, "outlooks");

        var (today, changed) = await WhatIfAsync(new { discount = 0.5 });

        int[] units = [152, 157, 168, 179, 185];
        AssertInterval(units, 1, today, "units");
        AssertInterval(units, 1_000, today, "revenue");
        AssertInterval(units, 400, today, "margin");

        // Each unit is sold a pound below cost.
        AssertInterval(units, 2, changed, "units");
        AssertInterval([.. units.OrderDescending()], -200, changed, "margin");

        // Where demand is certain, the elasticity is not: 336 · 2^(±0.5 · 1.2816), and ±0.5 · 1.96.
        await SeedAsync("elasticity_deviation = 0.5");
        await SeedAsync("level_variance = 0", "outlooks");
        (_, changed) = await WhatIfAsync(new { price = 500 });
        Assert.Equal([170, 215, 336, 524, 663], Interval(changed, "units"));
    }

    [Fact]
    public async Task A_one_time_purchase_is_ordered_in_the_same_quantity_as_its_proposal()
    {
        await SellAsync(stock: 5);
        await PutAsync(Supply, new { policy = "once", lastDay = "2026-12-10" });
        await SeedAsync(Known);

        var (today, later) = await WhatIfAsync(new { leadTimeDays = 12 });
        Assert.Equal((39, 24), (Rounded(today, "order"), Rounded(later, "order")));
        Assert.Equal(78, Rounded((await WhatIfAsync(new { price = 500 })).Changed, "order"));
        Assert.Equal(0, Rounded((await WhatIfAsync(new { leadTimeDays = 20 })).Changed, "order"));

        await Shop.BuyAsync("tea", 20);
        Assert.Equal(0, Rounded((await WhatIfAsync(new { stock = 0 })).Changed, "order"));
    }

    [Fact]
    public async Task A_simulated_lead_time_orders_what_is_proposed_once_it_is_set()
    {
        await SellAsync(stock: 5, until: new DateTimeOffset(2026, 12, 16, 0, 0, 0, TimeSpan.Zero));

        // With 12 days it is the last order: 75 in the 25 days that are left, 36 of them before it comes.
        var (today, later) = await WhatIfAsync(new { leadTimeDays = 12 });
        Assert.Equal((45, 39), (Rounded(today, "order"), Rounded(later, "order")));
        await PutAsync(Supply, new { leadTimeDays = 12 });
        await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 39));
        Assert.Equal(45, Rounded((await WhatIfAsync(new { leadTimeDays = 7 })).Changed, "order"));

        // Five days of cover cost least.
        await PutAsync(Supply, new { orderCost = 15, unitCost = 600 });
        (today, later) = await WhatIfAsync(new { leadTimeDays = 9 });
        Assert.Equal((18, 18), (Rounded(today, "order"), Rounded(later, "order")));
    }

    [Fact]
    public async Task Demand_lost_before_an_order_can_arrive_earns_nothing()
    {
        await SellAsync(stock: 5);
        await SeedAsync(Known);

        var (today, empty) = await WhatIfAsync(new { stock = 0 });
        Assert.Equal(
            (16, 68_000, 27_200), (Rounded(today, "unitsLost"), Rounded(today, "revenue"), Rounded(today, "margin")));
        Assert.Equal((84, 21, 45), (Rounded(empty, "units"), Rounded(empty, "unitsLost"), Rounded(empty, "order")));
        await SeedAsync(Uncertain, "outlooks");
        AssertInterval([57, 59, 63, 67, 69], 1_000, (await WhatIfAsync(new { stock = 0 })).Changed, "revenue");
        await SeedAsync("level_variance = 0", "outlooks");

        // Of 42 units in the first week, 30 sell at half price. Later, 63 sell at full price.
        var change = new PriceChangeRequest { Discount = 0.5, LastDay = new DateOnly(2026, 11, 27), Stock = 30 };
        var sale = (await new PlanningClient(Shop.Service.CreateClient("read")).AskWhatIfAsync("tea", change)).Changed;
        Assert.Equal((105.0, 78_000L, 22_200L, 45), (sale.Units, sale.Revenue, sale.Margin, sale.Order));
        Assert.Equal(12, sale.UnitsLost);

        await Shop.BuyAsync("tea", 10, days: 0);
        (today, empty) = await WhatIfAsync(new { stock = 0 });
        Assert.Equal((6, 11), (Rounded(today, "unitsLost"), Rounded(empty, "unitsLost")));
    }

    [Fact]
    public async Task Revenue_at_risk_and_a_promotions_effect_follow_the_forecast()
    {
        await SellAsync(stock: 5);
        await SeedAsync(Known);
        await Shop.SettleAsync();
        var proposals = await Shop.ReadAsync<List<ReorderProposal>>("/v1/reorder-proposals");
        Assert.Contains(proposals, one => one.RevenueAtRisk == (84 - 5) * 1000);

        using var response = await Shop.Service.CreateClient("read").PostAsJsonAsync(
            "/v1/promotions/preview", new { discount = 0.5, firstDay = "2026-12-15", lastDay = "2026-12-18" });
        var effect = await response.Content.ReadFromJsonAsync<JsonElement>();
        string[] figures = ["units", "revenue", "margin"];
        Assert.Equal(4, Rounded(effect, "days"));
        Assert.Equal([12, 12_000, 4_800], figures.Select(name => Rounded(effect.GetProperty("regular"), name)));
        Assert.Equal([24, 12_000, -2_400], figures.Select(name => Rounded(effect.GetProperty("promoted"), name)));
    }

    [Fact]
    public async Task The_supply_cost_is_used_when_the_catalogue_has_no_cost()
    {
        await SellAsync(stock: 500, cost: null);
        await PutAsync(Supply, new { unitCost = 700 });
        await SeedAsync(Known);

        Assert.Equal(25_200, Rounded((await WhatIfAsync(new { })).Today, "margin"));
    }

    [Fact]
    public async Task A_price_that_never_changed_is_reported_and_no_other_price_is_evaluated()
    {
        var heard = new ConcurrentQueue<PriceForecasted>();
        await Shop.Service.Services.GetRequiredService<IBusControl>().ConnectReceiveEndpoint(
            "hears-of-prices",
            endpoint => endpoint.Handler<PriceForecasted>(context =>
            {
                heard.Enqueue(context.Message);
                return Task.CompletedTask;
            })).Ready;
        await SellAsync(stock: 500);

        await Eventually.BeTrueAsync(() => Task.FromResult(!heard.IsEmpty));
        Assert.True(heard.Single() is { ProductId: "tea", ExpectedPrice: 1000, Elasticity: null });
        using var read = Shop.Service.CreateClient("read");
        using var price = await read.PostAsJsonAsync("/v1/products/tea/what-if", new { price = 900 });
        using var discount = await read.PostAsJsonAsync("/v1/products/tea/what-if", new { discount = 0.1 });
        foreach (var response in new[] { price, discount })
        {
            Assert.Equal(HttpStatusCode.UnprocessableEntity, response.StatusCode);
            Assert.Contains("changed too rarely", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    private async Task SellAsync(int stock, long? cost = 600, DateTimeOffset? until = null)
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.PublishAsync(Shop.Product("tea", stock) with
        {
            Price = Pence(1000), Cost = cost is { } known ? Pence(known) : null, AvailableUntil = until,
        });
        await Shop.ForecastAllAsync();
    }

    private async Task PutAsync(string path, object terms)
    {
        using var sent = await Shop.Service.CreateClient("ops").PutAsJsonAsync(path, terms);
        Assert.True(sent.IsSuccessStatusCode, await sent.Content.ReadAsStringAsync());
        await Shop.PassAsync(0);
    }

    // Seeds the learnt values of a forecast with round numbers.
    private async Task SeedAsync(string columns, string table = "forecasts")
    {
        await using var update = Shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .CreateCommand($"update {table} set {columns}");
        await update.ExecuteNonQueryAsync();
    }

    private async Task<(JsonElement Today, JsonElement Changed)> WhatIfAsync(object change)
    {
        using var response = await Shop.Service.CreateClient("read").PostAsJsonAsync(
            "/v1/products/tea/what-if", change);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        var plans = await response.Content.ReadFromJsonAsync<JsonElement>();
        return (plans.GetProperty("today"), plans.GetProperty("changed"));
    }

    private static int Rounded(JsonElement plan, string field) => (int)Math.Round(plan.GetProperty(field).GetDouble());

    private static void AssertInterval(int[] units, double each, JsonElement plan, string of) =>
        Assert.All(units.Zip(Interval(plan, of)), pair => Assert.Equal(pair.First, pair.Second / each, 1.0));

    private static int[] Interval(JsonElement plan, string of) =>
    [
        Rounded(plan, $"{of}Low95"),
        Rounded(plan, $"{of}Low80"),
        Rounded(plan, of),
        Rounded(plan, $"{of}High80"),
        Rounded(plan, $"{of}High95"),
    ];
}

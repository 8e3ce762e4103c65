using System.Net;
using System.Text;
using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Each product is replenished according to its own policy.</summary>
public sealed class PolicyTests : IAsyncLifetime
{
    private const string Path = "/v1/products/tea/supply";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task Orders_are_of_a_fixed_quantity_or_of_what_was_sold()
    {
        await SellAsync();

        await SetSupplyAsync("""{"policy":"fixed_quantity","orderQuantity":2}""");
        Assert.Single(await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 4)));
        Assert.Equal(4, await PlanAsync());

        await SetSupplyAsync("""{"policy":"base_stock"}""");
        Assert.Single(await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 3)));
        Assert.Equal(3, await PlanAsync());
        await SetSupplyAsync("""{"policy":"base_stock","packSize":12,"minimumQuantity":30}""");
        Assert.Single(await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 36)));
        Assert.Equal(36, await PlanAsync());

        // The economic order quantity is 15 units (five days): 15 to place an order and 0.41 a day to hold a unit.
        await SetSupplyAsync("""{"orderCost":15,"unitCost":600}""");
        Assert.Single(await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 18)));
    }

    [Fact]
    public async Task A_one_time_purchase_is_ordered_for_its_selling_period()
    {
        await SellAsync();

        await SetSupplyAsync("""{"policy":"once","lastDay":"2026-12-10"}""");

        // Of 60 units in 20 days, 21 fall before an order can arrive.
        var proposals = await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 39));
        Assert.Equal(39, await PlanAsync());
        Assert.Equal(
            "5 in stock; 60 expected to sell until 10 December, the last day of sale. Stock is short from "
                + "22 November, and the 16 that would sell before an order can arrive are not ordered.",
            Assert.Single(proposals).Reason);
        using var accepted = await Shop.Service.CreateClient("ops").PostAsJsonAsync(
            $"/v1/reorder-proposals/{proposals[0].ProposalId}/accept", new { quantity = 20 });
        await Shop.StockAsync("tea", 0);
        Assert.Empty(await Shop.ReadProposalsAsync(_ => true, "?state=open"));
    }

    [Fact]
    public async Task A_product_withdrawn_soon_is_ordered_for_its_remaining_days()
    {
        await SellAsync();

        await Shop.PublishAsync(Until(new DateTimeOffset(2026, 12, 1, 0, 0, 0, TimeSpan.Zero)));

        // Of 30 units in ten days, 21 fall before an order can arrive.
        var proposal = Assert.Single(await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 9)));
        Assert.Equal(
            "5 in stock; 30 expected to sell until 30 November, the last day of sale. Stock is short from "
                + "22 November, and the 16 that would sell before an order can arrive are not ordered.",
            proposal.Reason);
        var forecast = await Shop.ForecastAsync("tea", f => f.Next28Days < 80);
        Assert.Equal((30, 0), (forecast.Next28Days, forecast.Days[10].Expected));

        await Shop.PublishAsync(Until(new DateTimeOffset(2026, 11, 25, 0, 0, 0, TimeSpan.Zero)));
        Assert.Empty(await Shop.ReadProposalsAsync(list => list.Count == 0, "?state=open"));

        ProductChanged Until(DateTimeOffset end) => Shop.Product("tea", stock: 5) with { AvailableUntil = end };
    }

    [Fact]
    public async Task The_service_level_follows_from_costs_and_contradictory_terms_are_rejected()
    {
        await SetSupplyAsync("""{"shortageCost":900,"holdingCost":100}""");
        var supply = await Shop.ReadAsync<JsonElement>(Path);
        Assert.Equal(0.9, supply.GetProperty("serviceLevel").GetDouble(), 9);

        (string Body, string Problem)[] wrong =
        [
            ("""{"policy":"often"}""", "order_up_to, fixed_quantity, base_stock, once"),
            ("""{"policy":"fixed_quantity"}""", "1 to 1000000 of fixed_quantity"),
            ("""{"orderQuantity":5}""", "none of any other policy"),
            ("""{"policy":"once"}""", "today to 2028-11-20"),
            ("""{"policy":"once","lastDay":"2028-11-21"}""", "today to 2028-11-20"),
            ("""{"policy":"base_stock","coverDays":3}""", "Only of order_up_to"),
            ("""{"shortageCost":900}""", "With holdingCost"),
            ("""{"orderCost":15,"coverDays":3}""", "without coverDays"),
            ("""{"shortageCost":100,"holdingCost":900}""", "is 0.5 to 0.9999"),
            ("""{"shortageCost":900,"holdingCost":100,"serviceLevel":0.9}""", "Either this or both costs"),
        ];
        foreach (var (body, problem) in wrong)
        {
            using var response = await PutAsync(body);
            var text = await response.Content.ReadAsStringAsync();
            Assert.True(
                response.StatusCode == HttpStatusCode.BadRequest && text.Contains(problem, StringComparison.Ordinal),
                $"{body}: {text}");
        }
    }

    [Fact]
    public async Task What_if_predicts_the_effect_of_a_longer_lead_time()
    {
        await SellAsync();
        using var response = await Shop.Service.CreateClient("read").PostAsJsonAsync(
            "/v1/products/tea/what-if", new { leadTimeDays = 12 });
        var plans = await response.Content.ReadFromJsonAsync<JsonElement>();
        var (today, changed) = (plans.GetProperty("today"), plans.GetProperty("changed"));

        // Three a day for five days more, which are lost and so not ordered.
        Assert.Equal(
            15, changed.GetProperty("reorderPoint").GetDouble() - today.GetProperty("reorderPoint").GetDouble(), 1.0);
        Assert.Equal(0, changed.GetProperty("order").GetInt32() - today.GetProperty("order").GetInt32(), 1.0);
    }

    // Returns the order quantity that what-if computes for the current terms.
    private async Task<int> PlanAsync()
    {
        using var response = await Shop.Service.CreateClient("read").PostAsJsonAsync(
            "/v1/products/tea/what-if", new { leadTimeDays = 10 });
        return (await response.Content.ReadFromJsonAsync<JsonElement>())
            .GetProperty("today").GetProperty("order").GetInt32();
    }

    private async Task SellAsync()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        await Shop.ReadProposalsAsync(list => list.Count > 0);
    }

    private async Task SetSupplyAsync(string supply)
    {
        using var response = await PutAsync(supply);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    private async Task<HttpResponseMessage> PutAsync(string supply)
    {
        using var content = new StringContent(supply, Encoding.UTF8, "application/json");
        return await Shop.Service.CreateClient("ops").PutAsync(Path, content);
    }
}

using Ecom.Api.Forecasting;
using Ecom.Client;
using Ecom.Contracts;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests the cost of ordering from a supplier.</summary>
public sealed class SupplierCostTests
{
    private const string Assam = "assam";

    [Fact]
    public async Task A_product_inherits_the_cost_of_an_order_unless_it_has_terms_of_its_own()
    {
        await using var shop = await StartAsync();
        var planning = new PlanningClient(shop.Service.CreateClient("admin"));
        await SellAsync(shop, "tea");
        var tea = new SupplyRequest { Supplier = Assam, UnitCost = 600 };

        // At 15 per order and 0.41 a day to hold a unit, five days of cover cost least: 15 units on top of 3.
        Assert.Equal(15, (await planning.SetSupplierAsync(Assam, new SupplierRequest { OrderCost = 15 })).OrderCost);
        await AssertAsync(tea, orderCost: 15, quantity: 18);
        Assert.Equal(
            18, (await planning.AskWhatIfAsync("tea", new PriceChangeRequest { LeadTimeDays = 7 })).Changed.Order);

        await AssertAsync(tea with { OrderCost = 60 }, orderCost: 60, quantity: 33);
        await AssertAsync(tea with { CoverDays = 2 }, orderCost: null, quantity: 9);
        await AssertAsync(tea with { Policy = "base_stock" }, orderCost: null, quantity: 3);

        var rejected = await Assert.ThrowsAsync<EcomRequestException>(
            () => planning.SetSupplierAsync(Assam, new SupplierRequest { OrderCost = -1 }));
        Assert.Contains("At least 0", rejected.Message, StringComparison.Ordinal);

        async Task AssertAsync(SupplyRequest sent, long? orderCost, int quantity)
        {
            Assert.Equal(orderCost, (await planning.SetSupplyAsync("tea", sent)).OrderCost);
            Assert.Single(await shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == quantity)));
        }
    }

    [Fact]
    public async Task Due_orders_have_a_value_by_proposal_and_by_supplier()
    {
        await using var shop = await StartAsync();
        var http = shop.Service.CreateClient("admin");
        var planning = new PlanningClient(http);
        var supply = new SupplyRequest { Supplier = Assam, CoverDays = 14 };
        await planning.SetSupplierAsync(Assam, new SupplierRequest { Name = "Assam Ltd", OrderCost = 500 });
        await planning.SetSupplyAsync("tea", supply with { UnitCost = 250 });
        await planning.SetSupplyAsync("chai", supply);
        await planning.SetSupplyAsync("mate", supply);
        await SellAsync(shop, "tea", "chai", "mate", "cups");
        var pound = new Money { Amount = 100, Currency = "GBP", BaseAmount = 100, BaseCurrency = "GBP" };
        await shop.PublishAsync(shop.Product("tea", stock: 5) with { Cost = pound });
        await shop.PublishAsync(shop.Product("chai", stock: 5) with { Cost = pound });
        await shop.ConsumedAsync();

        // 45 units each: tea at its own cost, chai at the catalogue cost, and the others at an unknown cost.
        Assert.Equal(
            [45 * 350, 0], await planning.GetDueBySupplierAsync().Select(one => one.Value).ToListAsync());
        Assert.EndsWith(
            "orderCostsMinorUnits\r\nassam,Assam Ltd,3,135,15750,1,1500\r\n,,1,45,0,1,0\r\n",
            await http.GetStringAsync("/v1/reorder-proposals/by-supplier?format=csv"));
        var due = await planning.GetDueOrdersAsync(Assam).ToDictionaryAsync(one => one.ProductId);
        Assert.Equal((11_250, 4_500, null), (due["tea"].Value, due["chai"].Value, due["mate"].Value));

        // A placed order keeps the cost it was placed at.
        Assert.Equal(2_500, (await planning.AcceptAsync(due["tea"].ProposalId, quantity: 10)).Value);
        await planning.SetSupplyAsync("tea", supply with { UnitCost = 999 });
        var sheet = await http.GetStringAsync("/v1/reorder-proposals?state=accepted&format=csv");
        Assert.Contains("reason,unitCostMinorUnits,valueMinorUnits,", sheet, StringComparison.Ordinal);
        Assert.Contains(",250,2500,", sheet, StringComparison.Ordinal);
    }

    private static async Task SellAsync(RunningForecasting shop, params string[] products)
    {
        foreach (var product in products)
        {
            await shop.SellAsync(product, days: 60, unitsOn: _ => 3);
        }

        await shop.ForecastAllAsync();
        foreach (var product in products)
        {
            await shop.StockAsync(product, 5);
        }

        await shop.ReadProposalsAsync(list => list.Count(one => one.Quantity == 45) == products.Length);
    }
}

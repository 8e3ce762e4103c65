using Ecom.Api.Forecasting;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.PurchasingShop;

namespace Ecom.IntegrationTests.Forecasting;

// From forecasts to the buying plan and to orders.
public sealed partial class PurchasingTests
{
    [Fact]
    public async Task Accepted_proposals_become_one_order_for_each_supplier_and_leave_the_plans_total_unchanged()
    {
        var (cup, jug) = await shop.AddSupplierAsync("east");
        var (other, _) = await shop.AddSupplierAsync("west");
        await SellAsync(cup, jug, other);
        var due = await shop.Running.ReadProposalsAsync(list => list.Count == 3, "?state=open&search=st-");
        var total = await _api.GetDueBySupplierAsync().SingleAsync(one => one.Supplier == "east");
        var before = await ReadPlanAsync("east");
        var proposals = due.Select(one => new { one.ProposalId });

        await RejectAsync("reorder-proposals/accept", new { proposals, note = new string('x', 2_001) }, "at most");
        var accepted = await shop.PostAsync("reorder-proposals/accept", new { proposals, note = "By sea" });

        Assert.Equal(2, accepted.AsArray().Select(one => (string?)one!["orderNumber"]).Distinct().Count());
        var order = await _api.GetPurchasesAsync(supplier: "east").SingleAsync();
        Assert.Equal([(cup, 350), (jug, 1_000)], order.Lines.Select(line => (line.ProductId, line.UnitPrice)));
        Assert.Equal(("By sea", 900_000 - order.Value), (order.Note, total.Shortfall));
        var after = await ReadPlanAsync("east");
        Assert.Equal((before.Total.Units, total.Units), (after.Total.Units, after.Months[0].OrderedUnits));
        Assert.Equal(order.BaseValue, after.Total.OrderedValue);
    }

    [Fact]
    public async Task The_plan_and_the_proposal_skip_a_shortage_that_an_open_order_ends()
    {
        var (cup, _) = await shop.AddSupplierAsync("gap", leadTimeDays: 7);
        await shop.Running.StockAsync(cup, 0);
        var lines = new[] { new { productId = cup, quantity = 55, expectedOn = Today.AddDays(3) } };
        await shop.PostAsync("purchasing/orders", new { supplier = "gap", lines }, 201);
        await shop.UploadAsync("suppliers", "Supplier,Order days\ngap,Sat");
        await SellAsync(cup);

        var due = await _api.GetDueOrdersAsync().SingleAsync(one => one.ProductId == cup);
        var planned = await _api.GetBuyingPlanProductsAsync(supplier: "gap").SingleAsync();

        Assert.Equal((Today, Today), (due.OrderBy, planned.LastDayToOrder));
    }

    [Fact]
    public async Task The_plan_buys_a_years_demand_beside_last_year_and_names_what_is_missing()
    {
        var (cup, _) = await shop.AddSupplierAsync("far", leadTimeDays: 90);
        await shop.Running.StockAsync(cup, 1_505);
        await shop.UploadAsync(
            "purchase-orders", $"number,productId,quantity,placedOn,state\nold,{cup},200,2026-03-05,received");
        await shop.Running.StockAsync("loose", 0);
        await shop.Running.PublishAsync(shop.Running.Product("e-book", null));
        await shop.UploadAsync("supply", "SKU,Vendor,Unit cost\ne-book,far,3.00");
        await SellAsync(cup, "loose", "e-book");

        var plan = await ReadPlanAsync("far");

        Assert.Equal(("2026-11", "2027-10"), (plan.Months[0].Month, plan.Months[^1].Month));
        Assert.Equal([null, null, 310, 280], plan.Months.Take(4).Select(month => month.LastYearSoldUnits));
        Assert.Equal((57_505, null), (plan.Months[2].LastYearSoldCost, plan.Months[2].LastYearOrderedValue));
        Assert.Equal((200, 37_100), (plan.Months[4].LastYearOrderedUnits, plan.Months[4].LastYearOrderedValue));
        Assert.Equal(300, plan.Months[0].ForecastUnits, 3.0);

        // The orders of 345 days also cover the lead time after them, and some safety stock.
        Assert.InRange(plan.Total.Units + 1_505, 4_350, 5_000);
        Assert.Equal(185.5 * plan.Total.Units, plan.Total.Value, 6.0);
        var product = await _api.GetBuyingPlanProductsAsync(supplier: "far").SingleAsync();
        Assert.Equal(Today.AddDays(150 - 90), product.LastDayToOrder);
        var june = await _api.GetBuyingPlanProductsAsync("2027-06", "far").SingleAsync();
        Assert.Equal((6, plan.Months[7].Units), (june.OrderOn!.Value.Month, june.Total.Units));
        Assert.InRange(june.LastDayToOrder!.Value, june.OrderOn.Value, june.OrderOn.Value.AddDays(50));
        var deliveries = await ReadPlanAsync("far&by=delivery");
        Assert.Equal($"{product.OrderOn?.AddDays(90):yyyy-MM}", deliveries.Months.First(one => one.Units > 0).Month);

        var all = await _api.GetBuyingPlanAsync();
        Assert.Equal((1, 1), (all.ProductsWithoutCost, all.ProductsWithoutStock));
        Assert.Equal(all.Total.Value, all.Suppliers.Sum(one => one.Total.Value));
        var leftOut = Assert.Single(
            await shop.Running.ReadAsync<ProductBuyingPlan[]>("/v1/buying-plan/products?missing=stock"));
        Assert.Equal(("e-book", 0), (leftOut.ProductId, leftOut.Total.Units));
        var missing = await shop.Http.GetStringAsync("/v1/buying-plan/products?missing=cost&format=csv");
        Assert.Matches(@"^supplier,product.*\n,loose,loose,0,,2026-11-21,.*\n$", missing);
        var file = await shop.Http.GetStringAsync("/v1/buying-plan?supplier=far&format=csv");
        Assert.Contains($"far,far Ltd,2027-06,{june.Total.Units},{june.Total.Value},", file, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_order_of_a_single_line_gets_a_number()
    {
        var id = Guid.NewGuid();
        await ExecuteAsync(
            """
            insert into purchase_orders (order_id, product_id, unit_cost, quantity, placed_at, placed_by, expected_at)
            values (@id, 'tea', 250, 4, '2026-11-20Z', 'ops', '2026-11-27Z')
            """,
            new { id });

        var order = await _api.GetPurchaseAsync($"{id}");

        Assert.Equal(("PO-", "GBP", 1_000), (order.Number[..3], order.Currency, order.Value));
    }

    private Task<BuyingPlan> ReadPlanAsync(string supplier) =>
        shop.Running.ReadAsync<BuyingPlan>($"/v1/buying-plan?supplier={supplier}");

    // Ten units on each day of 2026.
    private async Task SellAsync(params string[] products)
    {
        await ExecuteAsync(
            """
            insert into order_lines (order_id, product_id, day, units, revenue, placed_at)
            select 'o' || back, product, date '2026-11-20' - back, 10, 9000,
                   timestamptz '2026-11-20 12:00Z' - back * interval '24 hours'
            from unnest(@products) as product, generate_series(0, 323) as back
            """,
            new { products });
        await shop.Running.ForecastAllAsync();
        await shop.Running.ReviseAsync();
    }

    private Task<int> ExecuteAsync(string sql, object arguments) =>
        shop.Running.Service.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(sql, arguments, default);
}

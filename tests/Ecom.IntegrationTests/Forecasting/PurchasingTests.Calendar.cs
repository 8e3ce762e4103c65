using System.Net;
using Ecom.Api.Forecasting;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.PurchasingShop;

namespace Ecom.IntegrationTests.Forecasting;

// Suppliers' order days and closed periods. Today is a Saturday.
public sealed partial class PurchasingTests
{
    [Fact]
    public async Task Proposals_plans_and_orders_follow_the_suppliers_calendar()
    {
        var (cup, jug) = await shop.AddSupplierAsync("mill", leadTimeDays: 7);
        await shop.Running.StockAsync(cup, 305);
        await SellAsync(cup);
        Assert.Equal(Today.AddDays(23), (await ReadProductAsync()).LastDayToOrder);

        await shop.UploadAsync("suppliers", "Supplier,Order days,Closed periods\nmill,Mon,2026-12-01 to 2027-01-03");
        await _api.SetSupplierAsync("mill", new() { LeadTimeDays = 7 });
        await shop.Running.ReviseAsync();

        // The order of the Monday after waits for the holiday and arrives in 50 days, and the cover adds 14.
        var due = await _api.GetDueOrdersAsync().SingleAsync(one => one.ProductId == cup);
        var monday = Today.AddDays(2);
        Assert.Equal((monday, monday, 500), (due.OrderOn, due.OrderBy, due.ExpectedDemand));
        Assert.Equal(640 - 305, due.Quantity - due.SafetyStock, 1.0);
        Assert.EndsWith("The supplier next takes orders on 23 November.", due.Reason, StringComparison.Ordinal);
        Assert.Equal(monday, (await ReadProductAsync()).LastDayToOrder);
        Assert.Equal(0, (await ReadPlanAsync("mill")).Months[1].Units);

        var line = new { productId = jug, quantity = 1 };
        await _api.AcceptAsync(due.ProposalId);
        await shop.PostAsync("purchasing/orders", new { supplier = "mill", lines = new[] { line } }, 201);
        var orders = await _api.GetPurchasesAsync(supplier: "mill").ToListAsync();
        Assert.Equal(2, orders.Count(order => order.Lines[0].ExpectedOn == monday.AddDays(7)));

        async Task<ProductBuyingPlan> ReadProductAsync() =>
            await _api.GetBuyingPlanProductsAsync(supplier: "mill").SingleAsync();
    }

    [Theory]
    [InlineData("Sun-Tue; FRIDAY,01.08.2027-21.08.2027; 2027-12-24", "sunday monday tuesday friday", 22)]
    [InlineData("Mo to We,1 August 2027 – 2 August 2027", "monday tuesday wednesday", 2)]
    [InlineData("n/a,", "", 0)]
    public async Task A_sheet_lists_days_and_ranges(string cells, string orderDays, int closedDays)
    {
        await shop.UploadAsync("suppliers", $"Supplier,Order days,Closed periods\nloom,{cells}");

        var saved = await _api.GetSuppliersAsync().SingleAsync(one => one.SupplierId == "loom");
        Assert.Equal(orderDays, string.Join(' ', saved.OrderDays ?? []));
        var periods = saved.ClosedPeriods ?? [];
        Assert.Equal(closedDays, periods.Sum(one => one.LastDay.DayNumber - one.FirstDay.DayNumber + 1));
    }

    [Theory]
    [InlineData("""{"closedPeriods": [{"firstDay": "2027-01-01", "lastDay": "2027-12-31"}]}""", "a whole year")]
    [InlineData("""{"closedPeriods": [{"firstDay": "2027-02-01", "lastDay": "2027-01-31"}]}""", "ends before")]
    [InlineData("""{"closedPeriods": [{"firstDay": "2027-02-01"}]}""", "last")]
    [InlineData("""{"closedPeriods": [null]}""", "closedPeriods")]
    [InlineData("""{"orderDays": ["payday"]}""", "such as monday")]
    public async Task An_impossible_calendar_is_explained(string json, string explanation)
    {
        using var body = new StringContent(json, null, "application/json");
        using var response = await shop.Http.PutAsync("/v1/suppliers/shut", body);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(explanation, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }
}

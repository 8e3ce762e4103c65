using System.Net;
using Ecom.Api.Forecasting;
using Ecom.Client;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A shop has a sold-out shirt in two sizes and a cap. Each sells 2 a day.</summary>
public sealed class RestockingTests : IAsyncLifetime
{
    private RunningForecasting _shop = null!;
    private PlanningClient _planning = null!;

    public async Task InitializeAsync()
    {
        _shop = await StartAsync();
        _planning = new PlanningClient(_shop.Service.CreateClient("admin"));
        await AddShirtAsync("S");
        await AddShirtAsync("M");
        await _shop.SellAsync("cap", days: 60, _ => 2);
        await _shop.StockAsync("cap", 0);
        await _shop.ForecastAllAsync();
        await _shop.ReadProposalsAsync(all => all.Count == 3, "?state=open");
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_style_that_is_not_restocked_leaves_every_plan_until_the_choice_is_undone()
    {
        await _planning.SetRestockedAsync(["shirt"], false);

        Assert.Equal(["cap"], await ListDueAsync());
        var withdrawn = await _shop.ReadAsync<List<Proposal>>("/v1/reorder-proposals?state=no_longer_due");
        Assert.Equal(
            ["No longer due: it was marked as not restocked."], withdrawn.Select(one => one.Reason).Distinct());
        var marked = Assert.Single(await _planning.GetNotRestockedAsync().ToListAsync());
        Assert.Equal(("shirt", "Shirt", 2), (marked.Id, marked.Name, marked.Variants));

        // Neither new terms nor a new size end the choice.
        await _planning.SetSupplyAsync("shirt-S", new SupplyRequest { CoverDays = 30 });
        await AddShirtAsync("L");
        await _shop.ForecastAsync("shirt-L", forecast => forecast.Next28Days > 0);
        await _shop.BuyAsync("shirt-M", 1);
        var health = await _planning.GetStockHealthAsync().ToListAsync();
        Assert.Equal(["out_of_stock", "not_restocked", "not_restocked", "not_restocked"], health.Select(h => h.State));
        Assert.Equal([true, false, false, false], health.Select(row => row.ProposedQuantity > 0));
        var plan = await _shop.ReadAsync<List<Ecom.Api.Forecasting.ProductBuyingPlan>>("/v1/buying-plan/products");
        Assert.Equal(["cap"], plan.Where(row => row.Total.PlannedUnits > 0).Select(row => row.ProductId));

        await _planning.SetRestockedAsync(["shirt-S"], true);
        Assert.Equal(["cap", "shirt-S"], await ListDueAsync());
        Assert.Equal(30, (await _planning.GetSupplyAsync("shirt-S")).CoverDays);
        await _planning.SetRestockedAsync(["shirt"], false);
        Assert.Equal(["cap"], await ListDueAsync());
        await _planning.SetRestockedAsync(["shirt"], true);
        Assert.Equal(["cap", "shirt-L", "shirt-M", "shirt-S"], await ListDueAsync());
        Assert.Empty(await _planning.GetNotRestockedAsync().ToListAsync());
    }

    [Fact]
    public async Task A_sheet_saves_its_valid_lines_and_a_request_with_a_mistake_saves_nothing()
    {
        var client = _shop.Service.CreateClient("admin");
        foreach (var (body, problem) in new (object, string)[]
        {
            (new { ids = new[] { "cap", "hat" }, restocked = false }, "ids[1]"),
            (new { ids = new[] { "cap", null }, restocked = false }, "ids[1]"),
            (new { ids = Array.Empty<string>(), restocked = false }, "1 to 2000 ids"),
            (new { ids = new[] { "cap" } }, "restocked"),
        })
        {
            using var rejected = await client.PostAsJsonAsync("/v1/restocking", body);
            Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
            Assert.Contains(problem, await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        using var sheet = new StringContent(
            "SKU,Restock\nshirt-M,Yes\nshirt,no\nhat,no\ncap,perhaps", null, "text/csv");
        using var response = await client.PutAsync("/v1/restocking", sheet);

        var result = (await response.Content.ReadFromJsonAsync<Ecom.Api.Forecasting.FileResponse>())!;
        Assert.Equal([(4, "productId"), (5, "restocked")], result.Wrong.Select(line => (line.Line, line.Field)));
        Assert.Equal(("shirt", 1), (Assert.Single(result.Replaced), result.Unchanged));
        Assert.Equal(["cap", "shirt-M"], await ListDueAsync());
    }

    [Fact]
    public async Task A_proposal_names_its_style_and_past_sales_without_cancelled_orders()
    {
        await _shop.PublishAsync(Order("old", "shirt-S", 5, LastDay.AddDays(-363)));
        await _shop.PublishAsync(Order("too-old", "shirt-S", 7, LastDay.AddDays(-364)));
        await _shop.PublishAsync(Cancellation("shirt-S-0"));
        await _shop.SettleAsync();

        var file = await _shop.Service.CreateClient("read")
            .GetStringAsync("/v1/reorder-proposals?state=open&search=shirt-S&format=csv");

        Assert.Contains(",orderBy,group,groupName,variant,sold56Days,sold365Days\r\n", file, StringComparison.Ordinal);
        Assert.Contains(",shirt,Shirt,Blue / S,108,123\r\n", file, StringComparison.Ordinal);
    }

    private async Task AddShirtAsync(string size)
    {
        await _shop.SellAsync($"shirt-{size}", days: 60, _ => 2);
        await _shop.PublishAsync(_shop.Product($"shirt-{size}", stock: 0) with
        {
            Group = "shirt",
            GroupName = "Shirt",
            Options = new Dictionary<string, string> { ["size"] = size, ["colour"] = "Blue" },
        });
    }

    private async Task<IEnumerable<string>> ListDueAsync() =>
        (await _shop.ReadAsync<List<Proposal>>("/v1/reorder-proposals?state=open"))
            .Select(one => one.ProductId).Order(StringComparer.Ordinal);
}

using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests purchase orders from placement to the last received unit.</summary>
public sealed class PurchaseOrderTests : IAsyncLifetime
{
    private const string Orders = "/v1/purchase-orders";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task A_manual_order_counts_as_stock_and_can_be_received_in_parts()
    {
        var proposal = await ProposeAsync();
        var placed = await PostAsync(
            Orders, new { productId = "tea", quantity = 40, expectedAt = Shop.Clock.Now.AddDays(3) });
        Assert.Equal((40, "placed", false), (placed.Quantity, placed.State, placed.Late));
        var withdrawn = await Shop.ReadProposalsAsync(list => list.Count > 0, "?state=no_longer_due");
        Assert.Equal(proposal.ProposalId, Assert.Single(withdrawn).ProposalId);
        Assert.Equal(
            "No longer due: 5 in stock and 40 on order (none before); an order is due when 24 are left.",
            withdrawn[0].Reason);
        using var whatIf = await Shop.Service.CreateClient("read").PostAsJsonAsync(
            "/v1/products/tea/what-if", new { leadTimeDays = 8 });
        var plans = await whatIf.Content.ReadFromJsonAsync<JsonElement>();
        Assert.Equal(0, plans.GetProperty("today").GetProperty("order").GetInt32());

        await Shop.PassAsync(4);
        var some = await PostAsync($"{Orders}/{placed.OrderId}/received", new { quantity = 10 });
        Assert.Equal((10, "partly_received", true), (some.ReceivedQuantity, some.State, some.Late));
        Assert.Single(await Shop.ReadAsync<List<PurchaseOrder>>($"{Orders}?late=true&state=partly_received"));
        Assert.Single(await Shop.ReadAsync<List<JsonElement>>("/v1/stock-health?late=true"));
        await RejectAsync($"{Orders}/{placed.OrderId}/received", """{"quantity":41}""", "Only 40 were ordered");

        await PostAsync($"{Orders}/{placed.OrderId}/change", new { quantity = 41 });
        var all = await PostAsync($"{Orders}/{placed.OrderId}/received", new { quantity = 41 });
        Assert.Equal((41, "received", false), (all.ReceivedQuantity, all.State, all.Late));
        Assert.Empty(await Shop.ReadAsync<List<PurchaseOrder>>($"{Orders}?late=true"));
        await RejectAsync($"{Orders}/{placed.OrderId}/cancel", "", "nothing left", HttpStatusCode.Conflict);
    }

    [Fact]
    public async Task An_order_is_not_overdue_until_the_end_of_its_day()
    {
        await ProposeAsync();
        var today = new DateTimeOffset(Shop.Clock.Now.UtcDateTime.Date, TimeSpan.Zero);
        var placed = await PostAsync(Orders, new { productId = "tea", quantity = 40, expectedAt = today });
        Assert.False(placed.Late);
        await Shop.ReadProposalsAsync(list => list.Count > 0, "?state=no_longer_due");

        await Shop.PassAsync(1);
        Assert.True(Assert.Single(await Shop.ReadAsync<List<PurchaseOrder>>(Orders)).Late);
    }

    [Fact]
    public async Task An_accepted_proposal_is_an_order()
    {
        var proposal = await ProposeAsync();
        var path = $"/v1/reorder-proposals/{proposal.ProposalId}";
        await PostAsync($"{path}/accept", new { });
        await PostAsync($"{path}/accept", new { quantity = 30 });
        await PostAsync($"{path}/received", new { quantity = 20 });

        var order = Assert.Single(await Shop.ReadAsync<List<PurchaseOrder>>(Orders));

        Assert.Equal(
            (proposal.ProposalId, 30, 20, "partly_received"),
            (order.OrderId, order.Quantity, order.ReceivedQuantity, order.State));
        await RejectAsync($"{path}/accept", """{"quantity":10}""", "At least 20");
        await RejectAsync($"{path}/received", """{"quantity":31}""", "Only 30 were ordered");
        Assert.Equal("cancelled", (await PostAsync($"{Orders}/{order.OrderId}/cancel", new { })).State);
        await RejectAsync($"{path}/accept", "{}", "was cancelled", HttpStatusCode.Conflict);
        await RejectAsync($"{path}/received", """{"quantity":25}""", "was cancelled", HttpStatusCode.Conflict);

        // Nothing is on order any more.
        await Shop.StockAsync("tea", 4);
        var next = await Shop.ReadProposalsAsync(list => list.Any(one => one.UnderWay == 0), "?state=open");
        Assert.Equal(45, Assert.Single(next).Quantity);
    }

    [Fact]
    public async Task A_supplier_gets_a_file_of_its_own()
    {
        await ProposeAsync();
        using var supply = await Shop.Service.CreateClient("ops")
            .PutAsJsonAsync("/v1/products/tea/supply", new { supplier = "Assam Ltd", unitCost = 250 });
        var order = await PostAsync(Orders, new { productId = "tea", quantity = 24 });
        await PostAsync(Orders, new { productId = "tea", quantity = 1, supplier = "Assam Ltd", unitCost = 260 });
        await PostAsync($"{Orders}/{order.OrderId}/received", new { quantity = 24 });

        var client = Shop.Service.CreateClient("read");
        var file = await client.GetStringAsync($"{Orders}?supplier=Assam%20Ltd&state=received&format=csv");

        Assert.Equal(
            $"""
            supplier,product,name,quantity,unitCostMinorUnits,placedAt,expectedAt,received,state,late,order
            Assam Ltd,tea,tea,24,250,2026-11-21,2026-11-28,24,received,no,{order.OrderId}

            """.ReplaceLineEndings("\r\n"),
            file);
        using var wrong = await client.GetAsync($"{Orders}?supplier=Asam&format=csv");
        Assert.Equal(HttpStatusCode.BadRequest, wrong.StatusCode);
        Assert.Contains("No supplier is called", await wrong.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_purchase_order_is_rejected()
    {
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        await Shop.ConsumedAsync();

        await RejectAsync(Orders, """{"productId":"tee","quantity":1}""", "Neither catalogue nor sales know");
        await RejectAsync(Orders, """{"productId":"tea","quantity":0}""", "quantity must be 1");
        await RejectAsync(Orders, """{"productId":"tea","quantity":1,"supplier":"Asam"}""", "No supplier is called");
        await RejectAsync(Orders, """{"productId":"tea","quantity":1,"unitCost":-1}""", "At least 0");
        await RejectAsync(Orders, """{"productId":"tea","quantity":1,"cost":1}""", "cost is not a known field");
        await RejectAsync(
            Orders, """{"productId":"tea","quantity":1,"expectedAt":"2020-01-01T00:00:00Z"}""", "must not be over");
        Assert.Empty(await Shop.ReadAsync<List<PurchaseOrder>>(Orders));
        using var unknown = await Shop.Service.CreateClient("ops")
            .PostAsync($"{Orders}/{Guid.NewGuid()}/cancel", null);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    private async Task<Proposal> ProposeAsync()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        return Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0));
    }

    private async Task<PurchaseOrder> PostAsync(string path, object body)
    {
        using var response = await Shop.Service.CreateClient("ops").PostAsJsonAsync(path, body);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<PurchaseOrder>())!;
    }

    private async Task RejectAsync(
        string path, string body, string problem, HttpStatusCode status = HttpStatusCode.BadRequest)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await Shop.Service.CreateClient("ops").PostAsync(path, content);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == status && text.Contains(problem, StringComparison.Ordinal), text);
    }

    private sealed record PurchaseOrder(
        Guid OrderId, string State, bool Late, int Quantity, int ReceivedQuantity);
}

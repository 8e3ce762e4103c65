using System.Net;
using System.Text;
using System.Text.Json;
using Ecom.Api.Forecasting;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests purchase orders from placement to the last received unit.</summary>
public sealed class PurchaseOrderTests : IAsyncLifetime
{
    private const string Orders = "/v1/purchasing/orders";

    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task A_manual_order_counts_as_stock_and_can_be_received_in_parts()
    {
        var proposal = await ProposeAsync();
        var placed = await Shop.BuyAsync("tea", 40, days: 3);
        Assert.Equal(("placed", false), (placed.State, placed.Late));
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
        var some = await Shop.ReceiveAsync(placed, 10);
        Assert.Equal(("partly_received", true), (some.State, some.Late));
        Assert.Single(await Shop.ReadAsync<List<Purchase>>($"{Orders}?late=true&state=partly_received"));
        Assert.Single(await Shop.ReadAsync<List<JsonElement>>("/v1/stock-health?late=true"));

        var all = await Shop.ReceiveAsync(placed, 40);
        Assert.Equal(("received", false), (all.State, all.Late));
        Assert.Empty(await Shop.ReadAsync<List<Purchase>>($"{Orders}?late=true"));
    }

    [Fact]
    public async Task An_order_is_not_overdue_until_the_end_of_its_day()
    {
        await ProposeAsync();
        Assert.False((await Shop.BuyAsync("tea", 40, days: 0)).Late);
        await Shop.ReadProposalsAsync(list => list.Count > 0, "?state=no_longer_due");

        await Shop.PassAsync(1);
        Assert.True(Assert.Single(await Shop.ReadAsync<List<Purchase>>(Orders)).Late);
    }

    [Fact]
    public async Task An_accepted_proposal_is_an_order()
    {
        var proposal = await ProposeAsync();
        var path = $"/v1/reorder-proposals/{proposal.ProposalId}";
        await RejectAsync($"{path}/received", """{"quantity":1}""", "accept it first", HttpStatusCode.Conflict);
        await PostAsync($"{path}/accept", new { });
        await PostAsync($"{path}/accept", new { quantity = 30 });
        await PostAsync($"{path}/received", new { quantity = 20 });

        var order = Assert.Single(await Shop.ReadAsync<List<Purchase>>(Orders));
        var line = Assert.Single(order.Lines);

        Assert.Equal(
            (proposal.ProposalId, 30, 20, "partly_received"),
            (line.LineId, line.Quantity, line.ReceivedQuantity, order.State));
        await RejectAsync($"{path}/accept", """{"quantity":10}""", "At least 20");
        await RejectAsync($"{path}/received", """{"quantity":31}""", "Only 30 were ordered");
        await PostAsync($"{Orders}/{order.OrderId}/cancel", new { });
        await RejectAsync($"{path}/accept", "{}", "was cancelled", HttpStatusCode.Conflict);
        await RejectAsync($"{path}/received", """{"quantity":25}""", "was cancelled", HttpStatusCode.Conflict);

        // Nothing is on order any more.
        await Shop.StockAsync("tea", 4);
        var next = await Shop.ReadProposalsAsync(list => list.Any(one => one.UnderWay == 0), "?state=open");
        Assert.Equal(45, Assert.Single(next).Quantity);
    }

    private async Task<Proposal> ProposeAsync()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        return Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0));
    }

    private async Task PostAsync(string path, object body)
    {
        using var response = await Shop.Service.CreateClient("ops").PostAsJsonAsync(path, body);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    private async Task RejectAsync(
        string path, string body, string problem, HttpStatusCode status = HttpStatusCode.BadRequest)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await Shop.Service.CreateClient("ops").PostAsync(path, content);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == status && text.Contains(problem, StringComparison.Ordinal), text);
    }
}

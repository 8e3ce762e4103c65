using System.Net;
using System.Text;
using Ecom.Client;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests that reorder proposals are realistic.</summary>
public sealed class ReorderTests : IAsyncLifetime
{
    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync() => _running = await RunningForecasting.StartAsync();

    public async Task DisposeAsync() => await Shop.DisposeAsync();

    [Fact]
    public async Task A_proposal_follows_stock_and_is_withdrawn_when_it_is_no_longer_due()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        var first = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0));
        Assert.Equal(45, first.Quantity);
        Assert.Equal(
            "5 in stock; 24 expected to sell in the 8 days until the next delivery. Stock is short from 22 November, "
                + "and the 16 that would sell before an order can arrive are not ordered. 45 more last until "
                + "12 December.",
            first.Reason);
        var reader = Shop.Service.CreateClient("read");
        Assert.Contains(
            $",{first.ProposalId},\"{first.Reason}\"",
            await reader.GetStringAsync("/v1/reorder-proposals?format=csv"),
            StringComparison.Ordinal);

        await Shop.PublishAsync(Shop.Product("tea", stock: 23));
        var revised = await Shop.ReadProposalsAsync(list => list.Any(one => one.Stock == 23));
        Assert.Equal((first.ProposalId, 43), (Assert.Single(revised).ProposalId, revised[0].Quantity));

        await Shop.PublishAsync(Shop.Product("tea", stock: 500));
        await Shop.ReadProposalsAsync(list => list.Count == 0, "?state=open");
        Assert.Equal(
            "No longer due: 500 in stock (23 before); an order is due when 24 are left.",
            Assert.Single(await Shop.ReadProposalsAsync(_ => true, "?state=no_longer_due")).Reason);
        var late = await Shop.Service.CreateClient("ops")
            .PostAsync($"/v1/reorder-proposals/{first.ProposalId}/accept", null);
        Assert.Equal(HttpStatusCode.Conflict, late.StatusCode);
        Assert.Contains("no longer due", await late.Content.ReadAsStringAsync(), StringComparison.Ordinal);

        await Shop.PublishAsync(Shop.Product("tea", stock: 2));
        var again = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0, "?state=open"));
        Assert.Equal((first.ProposalId, 45), (again.ProposalId, again.Quantity));
    }

    [Theory]
    [InlineData(14)]
    [InlineData(50)]
    public async Task A_sold_out_product_is_reordered_at_its_earlier_sales_rate(int daysOut)
    {
        await Shop.SellAsync("tea", days: 100, unitsOn: _ => 5, until: daysOut);
        await Shop.PublishAsync(Order("today", "other", 1, LastDay));
        await Shop.PublishAsync(Shop.Product("tea", stock: 0));

        var forecast = await Shop.ForecastAsync("tea", f => f.Next28Days > 135);

        Assert.Equal(140, forecast.Next28Days, 0.5);
        var proposals = await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity is 75 or 76));
        Assert.Equal("tea", Assert.Single(proposals).ProductId);
    }

    [Fact]
    public async Task One_bulk_order_does_not_inflate_the_next_month()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 1);
        await Shop.PublishAsync(Order("bulk", "tea", 1_000, LastDay));
        await Shop.PublishAsync(Shop.Product("tea", stock: 3));

        var forecast = await Shop.ForecastAsync("tea", f => f.UnitsSetAside == 1_000);

        Assert.Equal(28, forecast.Next28Days, 0.5);
        var proposal = Assert.Single(await Shop.ReadProposalsAsync(list => list.Any(one => one.Quantity < 50)));
        Assert.Equal(1_000, proposal.UnitsSetAside);
    }

    [Fact]
    public async Task The_first_order_of_a_new_product_does_not_inflate_the_next_month()
    {
        await Shop.SellAsync("tea", days: 30, unitsOn: _ => 2);
        await Shop.PublishAsync(Order("huge", "cards", 80_000, LastDay.AddDays(-2)));
        await Shop.PublishAsync(Order("wholesale-1", "lamps", 500, LastDay.AddDays(-3)));
        await Shop.PublishAsync(Order("wholesale-2", "lamps", 500, LastDay.AddDays(-1)));

        var cards = await Shop.ForecastAsync("cards", f => f.UnitsSetAside == 80_000);
        var lamps = await Shop.ForecastAsync("lamps", f => f.HistoryDays == 4 && f.Next28Days > 900);

        Assert.Equal(0, cards.Next28Days);
        Assert.Null(lamps.UnitsSetAside);
    }

    [Fact]
    public async Task Units_on_order_count_as_stock_until_received()
    {
        await Shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        var proposal = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0));
        var expected = Shop.Clock.Now.AddDays(12).ToOffset(TimeSpan.FromHours(1));

        // Of 45 units the supplier has 10: the rest is proposed again.
        var accepted = await DecideAsync(proposal, "accept", new { quantity = 10, expectedAt = expected });
        Assert.Equal((10, expected), (accepted.OrderedQuantity, accepted.ExpectedAt));
        var rest = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0, "?state=open"));
        Assert.Equal((35, 10), (rest.Quantity, rest.UnderWay));
        Assert.NotEqual(proposal.ProposalId, rest.ProposalId);

        // The other supplier can deliver everything, so nothing is due until that day, although stock is zero.
        var reader = new PlanningClient(Shop.Service.CreateClient("read"));
        var due = Assert.Single(await reader.GetDueOrdersAsync().ToListAsync());
        var buyer = new PlanningClient(Shop.Service.CreateClient("ops"));
        Assert.Equal("accepted", (await buyer.AcceptAsync(due.ProposalId)).State);
        await Shop.StockAsync("tea", 0);
        Assert.Empty(await Shop.ReadProposalsAsync(_ => true, "?state=open"));

        // Most of the order arrived and sold immediately.
        Assert.Equal(33, (await DecideAsync(rest, "received", new { quantity = 33 })).ReceivedQuantity);
        await Shop.StockAsync("tea", 1);
        var next = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0, "?state=open"));
        Assert.Equal((33, 12), (next.Quantity, next.UnderWay));
    }

    [Fact]
    public async Task Invalid_order_details_are_rejected()
    {
        (string Action, string Body, HttpStatusCode Status, string Problem)[] cases =
        [
            ("accept", """{"quantity":30,"eta":"2027-01-01"}""", HttpStatusCode.BadRequest, "eta"),
            ("accept", """{"quantity":0}""", HttpStatusCode.BadRequest, "quantity must be 1"),
            ("accept", """{"expectedAt":"2020-01-01T00:00:00Z"}""", HttpStatusCode.BadRequest, "must not be over"),
            ("received", """{"quantity":-1}""", HttpStatusCode.BadRequest, "so far"),
            ("received", """{"quantity":1}""", HttpStatusCode.Conflict, "accept it first"),
        ];
        await Shop.SellAsync("tea", days: 30, unitsOn: _ => 3);
        await Shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await Shop.PublishAsync(Shop.Product("tea", stock: 5));
        var proposal = Assert.Single(await Shop.ReadProposalsAsync(list => list.Count > 0));
        foreach (var (action, body, status, problem) in cases)
        {
            using var content = new StringContent(body, Encoding.UTF8, "application/json");
            using var response = await Shop.Service.CreateClient("ops")
                .PostAsync($"/v1/reorder-proposals/{proposal.ProposalId}/{action}", content);

            Assert.Equal((body, status), (body, response.StatusCode));
            var text = await response.Content.ReadAsStringAsync();
            Assert.True(text.Contains(problem, StringComparison.Ordinal), text);
            Assert.Equal("open", Assert.Single(await Shop.ReadProposalsAsync(_ => true)).State);
        }
    }

    private async Task<Proposal> DecideAsync(Proposal proposal, string action, object? body)
    {
        using var content = body is null ? null : JsonContent.Create(body);
        using var response = await Shop.Service.CreateClient("ops")
            .PostAsync($"/v1/reorder-proposals/{proposal.ProposalId}/{action}", content);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync<Proposal>())!;
    }
}

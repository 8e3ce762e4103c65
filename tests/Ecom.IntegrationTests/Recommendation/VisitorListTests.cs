using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Recommendation.Migrations;
using Ecom.Recommendation.Visitors;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;
using Messages = Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class VisitorListTests : IAsyncLifetime
{
    private static readonly DateTimeOffset _now = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly string[] _coffees = [.. Enumerable.Range(0, 6).Select(at => $"roast-{at}")];
    private static readonly string[] _jackets = [.. Enumerable.Range(0, 20).Select(at => $"jacket-{at}")];

    private RecommendationHost _host = null!;

    public async Task InitializeAsync()
    {
        _host = await StartAsync(new SetClock(_now));
        await SendAsync(
        [
            .. _coffees.Select(id => Product(id, category: "Food / Coffee")),
            .. _jackets.Select(id => Product(id, category: "Jackets")),
            Product("soap-S") with { Group = "soap" },
            Product("soap-XL") with { Group = "soap", Names = new Dictionary<string, string> { ["de"] = "Ölseife" } },
        ]);
    }

    public Task DisposeAsync() => _host.DisposeAsync().AsTask();

    [Fact]
    public async Task What_customers_buy_regularly_and_keep_comes_back_when_it_is_due()
    {
        OrderPlaced[] undone = [.. Enumerable.Range(0, 3).Select(at => Buy("undone", _coffees[at], 0))];
        await SendAsync(
        [
            Refund(undone[1]) with { Lines = undone[1].Lines, Total = undone[1].Total with { Amount = 1 } },
            .. from customer in Enumerable.Range(0, 20)
               from order in Enumerable.Range(0, 6)
               select Buy($"c{customer}", _coffees[customer % 6], 14 * order) with { Backfill = true },
            .. undone, Buy("once", "roast-0", 0), Buy("once", "jacket-0", 14),
        ]);
        await SendAsync(Cancellation(undone[0]), Refund(undone[2]));
        await AddEarlierReleasesDataAsync();
        await JobCycle.RunAsync<RepurchaseLoader>(_host.Service);
        Assert.Empty(await GetAsync("buy-again&customerId=once"));

        _host.Clock!.Now = _now.AddDays(14);
        Assert.Equal(["soap-XL"], await GetAsync("buy-again&customerId=old"));
        Assert.Equal(["jacket-1"], await GetAsync("recently-viewed&customerId=old"));
        await ExpectAsync("buy-again&customerId=once", "roast-0");
        Assert.Empty(await GetAsync("buy-again&customerId=undone"));
        for (var customer = 0; customer < 20; customer++)
        {
            Assert.Equal([_coffees[customer % 6]], await GetAsync($"buy-again&customerId=c{customer}"));
        }

        await _host.PromoteAsync(_coffees, _jackets);
        Assert.Equal("buy_again", (await _host.QueryAsync("placement=email&customerId=c1")).Items[0].Reason.Code);
        var why = (await _host.Ops.GetFromJsonAsync<JsonNode>(
            "/v1/recommendations/explain?placement=home&customerId=c1&productId=roast-1"))!;
        Assert.Equal("1 buy-again ", $"{why["position"]} {why["lists"]![0]!["list"]} {why["exclusion"]}");

        _host.Clock.Now = _now.AddDays(60);
        Assert.Empty(await GetAsync("buy-again&customerId=c1"));
        Assert.Equal("bought", (await _host.QueryAsync("placement=home&customerId=c1")).Items[0].Reason.Code);
        await _host.PlaceAsync("again", new { sources = new JsonArray("personal"), excludeBought = false });
        Assert.Equal("roast-1", (await GetAsync("again&customerId=c1"))[0]);
    }

    [Fact]
    public async Task Every_signal_personalises_and_new_products_get_a_few_places()
    {
        await SendAsync(
            Record(Search("searcher", "OLSEIFEN", _now)),
            Record(Search("browser", null, _now) with { Kind = InteractionKind.ListViewed, Category = "coffee" }),
            Record(Act(InteractionKind.ProductWished, "wisher", "roast-0", null, _now)),
            Buy("buyer", "roast-0", 1));
        await LeadsAsync("search-empty&anonymousId=searcher", "soap", "because_you_searched");
        await LeadsAsync("home&anonymousId=browser", "roast", "because_you_browsed");
        await LeadsAsync("home&anonymousId=wisher", "roast", "because_you_wished");
        Assert.Empty(await GetAsync("new-arrivals"));

        await _host.PromoteAsync(_coffees, _jackets, [.. _coffees, .. _jackets]);
        await SendAsync(
        [
            .. Enumerable.Range(0, 30).Select(at =>
                Product($"new-{at}", category: "Food / Coffee") with { ChangedAt = _now, ReceivedAt = _now }),
            Product("soap-M") with { Group = "soap", ChangedAt = _now, ReceivedAt = _now },
            Product("roast-0", category: "Food / Coffee") with { Version = 2, ChangedAt = _now, ReceivedAt = _now },
        ]);
        var arrivals = await _host.QueryAsync("placement=new-arrivals&count=50", list => list.Items.Count >= 30);
        Assert.Equal(30, arrivals.Products.Count(IsNew));
        Assert.Equal(30, arrivals.Items.Count);
        Assert.Equal(2, (await GetAsync("product&productId=roast-1")).Count(IsNew));
        Assert.InRange((await GetAsync("home&customerId=buyer")).Count(IsNew), 1, 2);
        Assert.DoesNotContain(await GetAsync("product&productId=jacket-1"), IsNew);

        await SendAsync(Record(View("campaign", "new-3", 0), Search("wisher", "jackets", _now.AddMinutes(1))));
        await LeadsAsync("home&anonymousId=campaign", "", "because_you_viewed");
        await LeadsAsync("search-empty&anonymousId=wisher", "jacket", "because_you_searched");

        static bool IsNew(string id) => id.StartsWith("new", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Views_and_searches_follow_their_owner_and_stay_private()
    {
        await SendAsync(Record(
            View("b", "roast-0", 1), View("b", "soap-S", 2), View("b", "jacket-0", 3), View("b", "soap-XL", 4),
            View("b", "roast-0", 5) with { Kind = InteractionKind.ProductWished },
            View("b", "roast-1", 6) with { Kind = InteractionKind.ProductReviewed, Rating = 5 },
            Search("b", "jacket", _now.AddMinutes(7))));
        await ExpectAsync("recently-viewed&anonymousId=b", "soap-XL", "jacket-0", "roast-0");
        await _host.PlaceAsync("exploring", new { sources = new JsonArray("recently-viewed"), exploration = 0.5 });
        Assert.Equal(3, (await GetAsync("exploring&anonymousId=b")).Length);

        var signIn = Messages.Identified("ann", null, _now.AddMinutes(8), "b");
        await SendAsync(signIn);
        await ExpectAsync("recently-viewed&customerId=ann", "soap-XL", "jacket-0", "roast-0");
        await ExpectAsync("recently-viewed&anonymousId=b");
        await LeadsAsync("search-empty&customerId=ann", "jacket", "because_you_searched");
        using var page = _host.Service.CreateClient("collect");
        Assert.Empty((await page.GetFromJsonAsync<Recommended>(
            "/v1/recommendations?placement=recently-viewed&customerId=ann"))!.Items);
        using var privacy = _host.Service.CreateClient("privacy");
        var export = (await privacy.GetFromJsonAsync<JsonNode>("/v1/customers/ann/export"))!;
        Assert.Equal("5 jacket", $"{export["products"]!.AsArray().Count} {export["searches"]![0]!["query"]}");

        await SendAsync(signIn with { Consents = [new Consent { Purpose = "profiling", Granted = false, At = _now }] });
        await ExpectAsync("recently-viewed&customerId=ann");

        var tablet = new SharedTablet("t", _now);
        var searches = tablet.Visits.Select(one => Search("t", $"c:{one.Owner}", tablet.At(one.Minute)));
        await SendAsync(Record([.. searches]));
        foreach (var (customer, minute) in tablet.SignIns)
        {
            await SendAsync(Messages.Identified(customer, null, tablet.At(minute), "t"));
        }

        await SendAsync(tablet.AnnErased, Messages.Erased("ann", tablet.At(1_000)));
        await SendAsync(Record(Search("t", "late", tablet.At(200))));
        await _host.Service.Services.GetRequiredService<ActivityStore>().PruneAsync(_now, default);
        Assert.Equal(["c:t-bob c:t-bob", "c:t-bob c:t-bob", "c:t-cy c:t-cy", "c:t-cy c:t-cy"], await ReadAsync());
        await _host.Service.Services.GetRequiredService<ActivityStore>().PruneAsync(_now.AddDays(1), default);
        Assert.Empty(await ReadAsync());

        async Task<IEnumerable<string>> ReadAsync()
        {
            await using var connection = await _host.ConnectAsync();
            return await connection.QueryAsync<string>(
                "select visitor || ' ' || text from visitor_searches order by 1");
        }
    }

    private static OrderPlaced Buy(string customer, string product, int daysAgo) =>
        Order(customer, null, _now.AddDays(-daysAgo), (product, 9));

    private static OrderRefunded Refund(OrderPlaced order) =>
        Messages.Refund(order.OrderId, order.OrderId, order.CustomerId, _now, 1) with { Total = order.Total };

    private static Interaction View(string browser, string product, int minute) =>
        Act(InteractionKind.ProductViewed, browser, product, null, _now.AddMinutes(minute));

    private static Interaction Search(string browser, string? query, DateTimeOffset at) =>
        Act(InteractionKind.Searched, browser, "", null, at) with { ProductId = null, Query = query };

    private static InteractionsRecorded Record(params Interaction[] all) => new() { Interactions = all };

    private async Task AddEarlierReleasesDataAsync()
    {
        const string Sql = """
            insert into visitor_products (visitor, product_id, bought, last_at, viewed_at)
            values ('c:old', 'soap-XL', true, @now, null), ('c:old', 'jacket-1', false, @now, @now);
            insert into bought_orders (order_id, visitor, products, day)
            select 'old' || i, 'c:old', '{soap-XL}', @now::date - 14 * i from generate_series(0, 2) i;
            insert into state_upgrade values ('c:o')
            """;

        await using var connection = await _host.ConnectAsync();
        await connection.ExecuteAsync(Sql, new { now = _now });
        await JobCycle.RunAsync<StateUpgradeJob>(_host.Service);
    }

    private async Task SendAsync(params object[] messages)
    {
        await Task.WhenAll(messages.Select(_host.PublishAsync));
        await _host.ConsumedAsync();
    }

    private async Task<string[]> GetAsync(string query) => (await _host.QueryAsync($"placement={query}")).Products;

    private Task<Recommended> ExpectAsync(string query, params string[] products) =>
        _host.QueryAsync($"placement={query}", list => list.Products.SequenceEqual(products));

    private Task<Recommended> LeadsAsync(string query, string prefix, string reason) => _host.QueryAsync(
        $"placement={query}",
        list => list.Items[0].Reason.Code == reason && list.Products[0].StartsWith(prefix, StringComparison.Ordinal));
}

using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Ecom.Console;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Looking up what led to an order, and what became of it.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class OrderTests(DemoShop shop)
{
    private readonly TestCustomers _customers = new(shop);

    [Fact]
    public async Task A_marketer_opens_a_changed_order_and_sees_who_reported_its_refund()
    {
        await WaitForAsync("demo-1001", story => story["steps"]!.AsArray().Count == 3);
        await using var tab = await shop.OpenAsync(Roles.Marketer, "/customers/demo-buyer");

        await Link(tab, "Order story").ClickAsync();

        await tab.SeeAsync("stripe", tab.Card("Reported by"));
        await tab.SeeAsync("was placed for £60.00", tab.Card("Story"));
        await tab.SeeAsync("its total went from £60.00 to £40.00", tab.Card("Story"));
        await tab.SeeAsync("1 refund");
        await tab.SeeAsync("Your role does not include payments");
    }

    [Fact]
    public async Task An_analyst_searches_for_an_order_and_reads_every_step()
    {
        await WaitForAsync("demo-1002", story => story["steps"]!.AsArray().Count == 10);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/search?q=%23demo-1002");

        await Link(tab, "Open order demo-1002").ClickAsync();

        var story = tab.Card("Story");
        await Expect(story.Locator(".badge")).ToHaveTextAsync(
        [
            "Visit", "Recommendation", "Payment", "Case", "Order", "Verdict", "Edit", "Refund", "Dispute",
            "Cancellation",
        ]);
        string[] facts =
        [
            "the email campaign “gifts” on mobile", "“gift voucher” and found nothing", "came from model version",
            "another billing address", "It contained 3 ×", "confirmed as genuine", "Lost in the post",
        ];
        await Task.WhenAll(facts.Select(fact => tab.SeeAsync(fact, story)));
        await tab.CheckLayoutAsync("order");
        await story.GetByText("What was known at the time").ClickAsync();
        await Expect(story.Locator("details li").First).ToBeVisibleAsync();
        await Link(tab, "View case").ClickAsync();
        await Expect(tab.Card("Alerts").GetByRole(AriaRole.Link, new() { Name = "demo-1002" })).ToBeVisibleAsync();

        foreach (var path in new[] { "/v1/orders/demo-1002", "/v1/customers/demo-shopper/timeline" })
        {
            Assert.Contains("dispute", GetKinds(await shop.As(Roles.Fraud).GetAsync("analytics", path)));
            var steps = (await shop.As(Roles.Marketer).GetAsync("analytics", path))["steps"]!.AsArray();
            Assert.All(steps, step => Assert.Null(step!["payment"]));
        }
    }

    [Fact]
    public async Task A_blocked_payment_has_a_story_that_only_analysts_see()
    {
        var ring = await PlantedRing.CreateAsync(shop);
        var order = $"{ring.Name}-order-6";
        await using var tab = await shop.OpenAsync(Roles.Fraud, Links.Payment($"{ring.Name}/pay-6"));

        await Link(tab, order).ClickAsync();

        await tab.SeeAsync("No completed order has been recorded");
        await tab.SeeAsync("A payment of £10.00 was blocked");
        await tab.SeeAsync("The case is still open");
        await Expect(tab.Page.Locator("main .notice")).ToHaveCountAsync(1);
        using var hidden = await shop.As(Roles.Marketer).SendAsync(HttpMethod.Get, "analytics", $"/v1/orders/{order}");
        Assert.Equal(HttpStatusCode.NotFound, hidden.StatusCode);
    }

    [Fact]
    public async Task A_payment_joins_the_story_of_the_order_that_lists_it()
    {
        var (order, paymentId) = ($"#{_customers.GetId(0)}", $"{_customers.City}/a&b#1");
        await shop.As(Roles.Fraud).PostAsync("fraud", "/v1/assess", new { paymentId, amount = 500, currency = "GBP" });
        await WaitForAsync($"payment:{paymentId}", story => GetKinds(story) is ["payment"]);

        await _customers.SendAsync(CreateOrder(order, paymentId));
        await shop.As(Roles.Fraud).PostAsync("fraud", "/v1/labels", new { paymentId, fraud = false });

        await WaitForAsync($"payment:{paymentId}", story => GetKinds(story) is ["payment", "order", "verdict"]);
        await using var tab = await shop.OpenAsync(Roles.Fraud, Links.Order(order));
        await tab.SeeAsync($"Order {order} was placed for £5.00.", tab.Card("Story"));
    }

    [Fact]
    public async Task A_marketer_pages_through_a_timeline()
    {
        await _customers.SendAsync(Enumerable.Range(0, 21).Select(n => CreateOrder($"{_customers.City}-{n}")));
        var page = Links.Customer(_customers.GetId(0));
        await Eventually.ReadAsync(
            () => shop.As(Roles.Marketer).GetAsync("analytics", $"/v1{page}/timeline"), one => one["next"] is not null);
        await using var tab = await shop.OpenAsync(Roles.Marketer, page);

        await tab.Button("Older").ClickAsync();
        await Expect(tab.Card("Timeline").Locator("li")).ToHaveCountAsync(1);
        await tab.Button("Newer").ClickAsync();
        await Expect(tab.Card("Timeline").Locator("li")).ToHaveCountAsync(20);
    }

    [Fact]
    public async Task An_old_recommendation_still_has_its_placement_model_and_experiment()
    {
        var api = shop.As(Roles.Merchandiser);
        var experiment = (await api.GetAsync("recommendation", "/v1/experiments")).AsArray()
            .Single(one => (string?)one!["name"] == "similar-products-in-the-cart")!;
        var id = string.Create(
            CultureInfo.InvariantCulture,
            $"{Guid.CreateVersion7(DateTimeOffset.UnixEpoch):N}.cart.c.{(int)experiment["number"]!:x}.1.7");

        var list = await api.GetAsync("recommendation", $"/v1/recommendations/served/{id}");

        Assert.Equal(
            ("cart", 12, "Similar products", true),
            ($"{list["placement"]}", (int)list["modelVersion"]!, $"{list["arm"]}", (bool)list["expired"]!));
    }

    private static ILocator Link(ConsoleTab tab, string name) =>
        tab.Page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true }).First;

    private static string[] GetKinds(JsonNode story) =>
        [.. story["steps"]!.AsArray().Select(step => $"{step!["kind"]}")];

    private object CreateOrder(string id, string? payment = null) => new
    {
        @event = "Order Completed",
        userId = _customers.GetId(0),
        properties = new { order_id = id, payment_id = payment, products = new[] { new { sku = "card", price = 5 } } },
    };

    private async Task WaitForAsync(string id, Func<JsonNode, bool> isComplete) => await Eventually.ReadAsync(
        () => shop.As(Roles.Fraud).GetAsync("analytics", Links.Escape($"/v1/orders/{id}")), isComplete);
}

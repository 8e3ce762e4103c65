using Ecom.Client;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Profiles;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.Contracts.Behaviour.InteractionKind;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Templates choose people whom a marketer would write to, with the products for their mail.</summary>
public sealed class MatchedProductTests(Backends backends) : EventConditionFixture(backends)
{
    private const int Day = 24 * 60;

    private CustomerClient Api => new(Service.CreateClient("admin"));

    [Fact]
    public async Task Members_come_with_their_products_in_lists_files_and_messages()
    {
        await SendShopAsync();
        var templates = (await Api.GetAudienceTemplatesAsync()).ToDictionary(one => one.Id);
        Assert.DoesNotContain("no-email-opened", templates.Keys);
        Assert.Equal("the event Checkout Started", templates["abandoned-checkout"].MissingData);
        var cart = await CreateAsync(templates["abandoned-cart"].Condition);

        // Cy's browser has a clock that is ahead. Dee looks at what she bought yesterday.
        await SendAsync(
            Acts(
                Act("b-ann", ProductAdded, Ago(100), "mug-s") with { Quantity = 2 },
                Act("ann", ProductAdded, Ago(99), "tea"), Act("ann", ProductRemoved, Ago(98), "tea"),
                Act("ann", ProductAdded, Ago(97), "draft"), Act("ann", ProductAdded, Ago(96), "cover"),
                Act("ann", CheckoutStarted, Ago(90)),
                Act("bob", CheckoutStarted, Ago(200)) with { ProductIds = ["mug-l"] },
                Act("bob", CheckoutStarted, Ago(90)) with { ProductIds = ["tea"] },
                Act("bob", ProductViewed, Ago(300), "mug-l"), Act("bob", ProductViewed, Ago(290), "mug-s"),
                Act("bob", ProductViewed, Ago(280), "tea"), Act("bob", ProductViewed, Ago(5), "just-now"),
                Act("cy", ProductAdded, Ago(89.9), "tea"), Act("cy", CheckoutStarted, Ago(89.7)),
                Act("dee", ProductViewed, Ago(90), "mug-s")),
            Order("o1", "cy", Ago(90)), Order("o2", "dee", Ago(Day), products: "mug-l"));
        await DrainAsync();

        Assert.Equal("ann cart:mug-s", await DescribeAsync(cart));
        var entered = Moves.OfType<CustomerEnteredAudience>().First(move => move.CustomerId == "ann");
        var mug = Assert.Single(entered.MatchedProducts!);
        Assert.Equal(("=Mug", 500, 2, "https://shop.example/mug"), (mug.Name, mug.Price, mug.Quantity, mug.Url));
        var file = await Service.CreateClient("admin").GetStringAsync($"/v1/audiences/{cart}/export");
        Assert.Contains(",matched1Id,matched1Name,matched1Price,matched1Url,", file);
        Assert.Contains(",mug-s,\"'=Mug\",5.00,https://shop.example/mug,,2,", file);
        await AssertMembersAsync(
            (templates["abandoned-checkout"].Condition, "ann cart:mug-s, bob cart:tea"),
            (templates["viewed-not-bought"].Condition, "bob viewed:tea viewed:mug-s"),
            ($"in_audience(\"{cart}\") or orders > 0", "ann cart:mug-s, cy, dee"),
            ("cart_items > 0 and country == \"DE\" or carts >= 3", "ann"),
            ("""3 < events_7d("view_item")""", "bob viewed:just-now viewed:tea viewed:mug-s"),
            ("""count_events("purchase") > 0 and count_events("Product Viewed") < 2""", "cy, dee"));
    }

    [Fact]
    public async Task An_unpaid_order_ends_reminders_without_counting_as_a_purchase()
    {
        await SendShopAsync();
        string[] buyers = ["ann", "bob"];
        await SendAsync([.. buyers.SelectMany(id => new object[]
        {
            Buy(id, "tea", 100), Buy(id, "tea", 80),
            Acts(Act(id, ProductAdded, Ago(100), "mug-s"), Act(id, CheckoutStarted, Ago(99))),
        })]);
        var pending = new CustomEvent
        {
            EventId = Guid.NewGuid(), Name = "Order Pending", CustomerId = "bob", Source = new Source(),
            OccurredAt = Ago(98), ReceivedAt = Ago(98), PartitionKey = "bob",
        };
        await SendAsync(new CustomEventsRecorded { Events = [pending] });
        await DrainAsync();

        var templates = (await Api.GetAudienceTemplatesAsync()).ToDictionary(one => one.Id, one => one.Condition);
        await AssertMembersAsync(
            (templates["abandoned-cart"], "ann cart:mug-s"),
            (templates["abandoned-checkout"], "ann cart:mug-s"),
            (templates["win-back"], "ann"),
            ("orders == 2", "ann, bob"));
    }

    [Fact]
    public async Task Templates_compare_groups_and_leave_out_returns()
    {
        await SendShopAsync();
        var (two, both) = (Buy("ann", "mug-s", 9, units: 2), Order("o", "bob", Ago(Day), products: ["mug-l", "pen"]));
        var refunded = Buy("bob", "mug-s", 9);
        await SendAsync(
            two, Refund("r1", two.OrderId, "ann", Ago(9)) with { Lines = [two.Lines[0] with { Quantity = 1 }] },
            both, Refund("r2", both.OrderId, "bob", Ago(9)) with { Lines = [both.Lines[0]] },
            refunded, Refund("r3", refunded.OrderId, "bob", Ago(9), pounds: 10),
            Buy("cy", "mug-l", 9), Buy("cy", "mug-l", 8), Buy("cy", "tea", 7), Buy("cy", "tea", 6),
            Buy("dee", "mug-l", 9));

        var templates = (await Api.GetAudienceTemplatesAsync()).ToDictionary(one => one.Id, one => one.Condition);
        await AssertMembersAsync(
            (templates["cross-sell"], "ann ordered:mug-s, dee ordered:mug-l"),
            (templates["category-fans"], "cy ordered:mug-l"));
    }

    [Fact]
    public async Task Replenishment_due_has_the_products_of_the_list_buy_again()
    {
        // Each bought one bag, another after 30 days, and three after 30 more, which was this many days ago.
        var ages = new Dictionary<string, int> { ["ann"] = 28, ["bob"] = 70 };
        OrderPlaced[] orders =
        [
            .. from age in ages
               from months in Enumerable.Range(0, 3)
               select Buy(age.Key, "tea", age.Value + (30 * months), units: months == 0 ? 3 : 1),
            Buy("bob", "mug-l", 1), Buy("bob", "mug-l", 21), Buy("bob", "mug-l", 41),
        ];
        await using var recommendation = await RecommendationHost.StartAsync();
        await recommendation.SendCatalogueAsync(
            RecommendationHost.Product("tea", stock: 99), RecommendationHost.Product("mug-l"));
        await Task.WhenAll(orders.Select(recommendation.PublishAsync));
        await recommendation.ConsumedAsync();
        await SendShopAsync();
        await SendAsync([.. orders]);

        await recommendation.QueryAsync("placement=buy-again&customerId=bob", list => list.Products is ["tea"]);
        await recommendation.QueryAsync("placement=buy-again&customerId=ann", list => list.Products is []);
        var template = (await Api.GetAudienceTemplatesAsync()).Single(one => one.Id == "replenishment");
        await AssertMembersAsync(
            (template.Condition, "bob due:tea"),
            ("days_until_replenishment < -1", "bob due:tea"),
            ("""days_until_replenishment("Mugs") < 20""", "bob due:mug-l"));

        Advance(42 * Day);
        await CatchUpAsync();
        var entered = Moves.OfType<CustomerEnteredAudience>().First(move => move.CustomerId == "ann");
        Assert.Equal("tea", Assert.Single(entered.MatchedProducts!).ProductId);
    }

    private Task SendShopAsync() => SendAsync(
        Listed("tea", 3, "Tea"), Listed("mug", 5, "Mugs") with { Url = "https://shop.example/mug" },
        Listed("mug-s", 5, "Mugs") with { Group = "mug", Name = "=Mug" },
        Listed("mug-l", 8, "Mugs") with { Group = "mug" }, Listed("draft", 1) with { Active = false },
        Listed("cover", 2) with { Listed = false },
        Consenting("ann", "b-ann"), Consenting("bob"), Consenting("cy"), Consenting("dee"));

    private OrderPlaced Buy(string customer, string product, int daysAgo, int units = 1)
    {
        var order = Order($"{customer}-{product}-{daysAgo}", customer, Ago(daysAgo * Day), products: product);
        return order with { Lines = [order.Lines[0] with { Quantity = units }] };
    }

    private async Task<Guid> CreateAsync(string condition)
    {
        var id = (await Api.CreateAudienceAsync(
            new() { Name = $"{Guid.NewGuid()}", Purpose = "marketing", Condition = condition })).Audience.AudienceId;
        await SettleAsync();
        return id;
    }

    private async Task AssertMembersAsync(params (string Condition, string Members)[] cases)
    {
        await CatchUpAsync();
        foreach (var (condition, members) in cases)
        {
            Assert.Equal((members, condition), (await DescribeAsync(await CreateAsync(condition)), condition));
        }
    }

    private async Task<string> DescribeAsync(Guid audience) => string.Join(
        ", ",
        from member in await Api.GetAudienceMembersAsync(audience).ToArrayAsync()
        let products = (member.MatchedProducts ?? []).Select(product => $" {product.Reason}:{product.ProductId}")
        select member.CustomerId + string.Concat(products));
}

using System.Net;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>
/// A visitor's interactions with a product determine whether it is shown again, and with which reason.
/// </summary>
public sealed class SeenTests
{
    private static readonly string[][] _baskets =
        [["a", "b", "c"], ["a", "b", "d"], ["a", "b", "e"], ["c", "d"], ["d", "e"], ["e", "f"]];

    [Fact]
    public async Task Viewed_products_are_excluded_or_labelled_the_same_before_and_after_sign_in()
    {
        await using var host = await StartAsync();
        await host.PlaceAsync("again", new { sources = new[] { "personal", "session" }, excludeSeen = false });
        await ActAsync(host, ("a", InteractionKind.ProductViewed), ("b", InteractionKind.ProductViewed));

        var before = await host.QueryAsync("placement=home&anonymousId=v&count=4", IsPersonal);
        var again = await host.QueryAsync("placement=again&anonymousId=v&count=6", IsPersonal);
        await LogInAsync(host);
        var after = await host.QueryAsync("placement=home&customerId=ann&count=4", IsPersonal);
        var againAfter = await host.QueryAsync("placement=again&customerId=ann&count=6", IsPersonal);

        Assert.Equal(before.Products, after.Products);
        Assert.DoesNotContain("a", after.Products);
        Assert.DoesNotContain("b", after.Products);
        Assert.Equal("because_you_viewed", after.Items[0].Reason.Code);
        Assert.Equal(again.Products, againAfter.Products);
        foreach (var item in againAfter.Items.Where(item => item.Source == "personal"))
        {
            Assert.Equal(item.ProductId is "a" or "b", item.Reason is { Code: "seen", ProductId: null });
            Assert.NotEqual(item.ProductId, item.Reason.ProductId);
        }

        Assert.Contains("a", againAfter.Products);
        var explained = await host.Ops.GetStringAsync("/v1/recommendations/explain?customerId=ann&productId=a&count=4");
        Assert.Contains("\"exclusion\":\"seen\"", explained, StringComparison.Ordinal);
        Assert.Contains("\"text\":\"You looked at this\"", explained, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_visitor_who_has_seen_everything_still_gets_products_with_the_seen_ones_last()
    {
        await using var host = await StartAsync();
        await ActAsync(host, [.. "bcdef".Select(id => (id.ToString(), InteractionKind.ProductViewed))]);

        var response = await host.QueryAsync("placement=home&anonymousId=v", found => found.Products is ["a", ..]);

        Assert.Equal(["a", "b", "c", "d", "e", "f"], response.Products.Order());
    }

    [Theory]
    [InlineData(1, 5, true)]
    [InlineData(5, 2.5, false)]
    public async Task A_newest_rating_below_3_recommends_neither_the_product_nor_others(
        double first, double last, bool isLiked)
    {
        await using var host = await StartAsync();
        var now = DateTimeOffset.UtcNow;
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
            [
                Act(InteractionKind.ProductViewed, "v", "a", null, now),
                Act(InteractionKind.ProductReviewed, "v", "a", null, now) with { Rating = last },
                Act(InteractionKind.ProductReviewed, "v", "a", null, now.AddDays(-1)) with { Rating = first },
                Act(InteractionKind.ProductViewed, "v", "d", null, now),
            ],
        });

        var response = await host.QueryAsync("anonymousId=v&count=6", IsPersonal);

        Assert.Equal(isLiked, response.Items.Any(item => item.Reason.ProductId == "a"));
        Assert.Equal(isLiked, response.Products.Contains("a"));
    }

    [Theory]
    [InlineData(InteractionKind.ProductViewed, "because_you_viewed", "Because you looked at Product a")]
    [InlineData(InteractionKind.ProductWished, "because_you_wished", "Because you wished for Product a")]
    [InlineData(InteractionKind.ProductReviewed, "because_you_rated", "Because you rated Product a")]
    [InlineData(InteractionKind.ProductAdded, "because_you_carted", "Because your cart held Product a")]
    public async Task A_reason_says_what_the_visitor_did(InteractionKind kind, string code, string text)
    {
        await using var host = await StartAsync();
        await ActAsync(host, ("a", kind));

        var response = await host.QueryAsync("anonymousId=v&count=1", IsPersonal);

        Assert.Equal((code, text, "a"), (
            response.Items[0].Reason.Code, response.Items[0].Reason.Text, response.Items[0].Reason.ProductId));
    }

    [Fact]
    public async Task A_removed_wishlist_item_is_not_a_reason_in_any_order_of_arrival()
    {
        await using var host = await StartAsync();
        var now = DateTimeOffset.UtcNow;
        await host.PublishAsync(Undone("a", now));
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
            [
                Act(InteractionKind.ProductWished, "v", "a", null, now.AddMinutes(-5)),
                Act(InteractionKind.ProductWished, "v", "b", null, now.AddMinutes(-4)),
            ],
        });
        await host.QueryAsync("anonymousId=v&count=1", IsPersonal);
        await host.PublishAsync(Undone("b", now));

        await host.QueryAsync("anonymousId=v&count=6", response =>
            IsPersonal(response) && response.Items.All(item => item.Reason.Code != "because_you_wished"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Products_of_a_cancelled_order_do_not_count_as_bought(bool isCancelledFirst)
    {
        await using var host = await StartAsync();
        var order = Order(null, "v", DateTimeOffset.UtcNow, ("a", 5), ("b", 5));
        var kept = Order(null, "v", DateTimeOffset.UtcNow, ("b", 5));
        var cancelled = new OrderCancelled
        {
            EventId = Guid.NewGuid(), OrderId = order.OrderId, CancelledAt = DateTimeOffset.UtcNow,
            ReceivedAt = DateTimeOffset.UtcNow, PartitionKey = order.OrderId,
        };
        foreach (var message in isCancelledFirst ? [kept, cancelled, order] : new object[] { kept, order, cancelled })
        {
            await host.PublishAsync(message);
            await host.ConsumedAsync();
        }

        Task<string> WhyAsync(string product) =>
            host.Ops.GetStringAsync($"/v1/recommendations/explain?anonymousId=v&productId={product}&count=4");
        Assert.DoesNotContain("\"exclusion\":\"bought\"", await WhyAsync("a"), StringComparison.Ordinal);
        Assert.Contains("\"exclusion\":\"bought\"", await WhyAsync("b"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Feedback_without_a_product_is_rejected()
    {
        await using var host = await RecommendationHost.StartAsync();
        using var client = host.Service.CreateClient("ingest");

        using var response = await client.PostAsJsonAsync(
            "/v1/feedback", new { customerId = "v", productId = (string?)null });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    private static CustomEventsRecorded Undone(string product, DateTimeOffset at) => new()
    {
        Events =
        [
            new CustomEvent
            {
                EventId = Guid.NewGuid(),
                Name = "Product Removed from Wishlist",
                AnonymousId = "v",
                ProductId = product,
                Source = new Source(),
                OccurredAt = at,
                ReceivedAt = at,
                PartitionKey = "v",
            },
        ],
    };

    private static bool IsPersonal(Recommended response) => response.Items is [{ Source: "personal" or "session" }, ..];

    private static async Task<RecommendationHost> StartAsync()
    {
        var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync([.. "abcdef".Select(id => Product(id.ToString()))]);
        await host.PromoteAsync(_baskets);
        return host;
    }

    private static Task ActAsync(RecommendationHost host, params (string Product, InteractionKind Kind)[] acts) =>
        host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [.. acts.Select(act => Act(act.Kind, "v", act.Product, null, DateTimeOffset.UtcNow) with
            {
                Rating = act.Kind == InteractionKind.ProductReviewed ? 4 : null,
            })],
        });

    private static Task LogInAsync(RecommendationHost host) => host.PublishAsync(new CustomerIdentified
    {
        EventId = Guid.NewGuid(),
        CustomerId = "ann",
        AnonymousId = "v",
        Source = new Source(),
        IdentifiedAt = DateTimeOffset.UtcNow,
        ReceivedAt = DateTimeOffset.UtcNow,
        PartitionKey = "ann",
    });
}

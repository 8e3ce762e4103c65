using System.Text.Json;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class OutcomeTests
{
    private static readonly DateTimeOffset _now = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Clicks_carts_and_orders_count_once_for_the_response_that_led_to_them()
    {
        await using var shop = await StartAsync();
        await shop.SendCatalogueAsync(
            RecommendationHost.Product("a"), RecommendationHost.Product("b"), RecommendationHost.Product("c"));
        var response = await shop.QueryAsync("placement=home&anonymousId=v&count=2");
        var product = response.Products[0];

        // The order arrives before the click. The click arrives both as a click and as a page view. Each message is
        // delivered twice.
        var order = RecommendationHost.Order("ann", "v", _now.AddMinutes(5), (product, 7), ("other", 100));
        var click = Click(InteractionKind.RecommendationClicked, "v", product, response, _now.AddMinutes(1));
        var view = Click(InteractionKind.ProductViewed, "v", product, response, _now.AddMinutes(1));
        var cart = new InteractionsRecorded
        {
            Interactions =
            [
                RecommendationHost.Act(InteractionKind.ProductAdded, "v", product, null, _now.AddMinutes(2)),
            ],
        };
        foreach (var message in new object[] { order, cart, order, click, view, click, cart })
        {
            await shop.PublishAsync(message);
        }

        // The order has two lines.
        await CountedAsync(shop, events: 5);
        var day = await ReadAsync(shop, "home", day =>
            day.GetProperty("orders").GetInt64() == 1 && day.GetProperty("answers").GetInt64() > 0);
        Assert.Equal(1, day.GetProperty("clicks").GetInt64());
        Assert.Equal(1, day.GetProperty("carts").GetInt64());
        Assert.Equal(700, day.GetProperty("revenue").GetInt64());
        Assert.Equal(1, day.GetProperty("answers").GetInt64());
        Assert.Equal(2, day.GetProperty("impressions").GetInt64());
        Assert.Equal(2, day.GetProperty("productsShown").GetInt64());
        Assert.Equal(0.5, day.GetProperty("clickRate").GetDouble());
        Assert.Equal(2.0 / 3, day.GetProperty("coverage").GetDouble(), 1e-9);
    }

    [Fact]
    public async Task A_click_counts_once_for_its_group_and_earns_the_order_of_another_variant()
    {
        await using var shop = await StartAsync();
        await shop.SendCatalogueAsync(
            RecommendationHost.Product("tee-M") with { Group = "tee" },
            RecommendationHost.Product("tee-S") with { Group = "tee" });
        var response = await shop.QueryAsync("placement=home&anonymousId=v");
        await shop.PublishAsync(Click(InteractionKind.RecommendationClicked, "v", "tee-M", response, _now));
        await shop.PublishAsync(Click(InteractionKind.ProductViewed, "v", "tee", response, _now.AddSeconds(1)));
        await shop.ConsumedAsync();
        await shop.PublishAsync(RecommendationHost.Order(null, "v", _now.AddMinutes(5), ("tee-S", 7), ("cap", 20)));
        await CountedAsync(shop, events: 4);

        var day = await ReadAsync(shop, "home", day => day.GetProperty("clicks").GetInt64() > 0);
        Assert.Equal((1, 700), (day.GetProperty("clicks").GetInt64(), day.GetProperty("revenue").GetInt64()));
    }

    [Fact]
    public async Task A_cancelled_order_is_no_outcome_whichever_message_comes_first()
    {
        await using var shop = await StartAsync();
        await shop.SendCatalogueAsync(RecommendationHost.Product("a"));
        var response = await shop.QueryAsync("placement=home&anonymousId=v&count=1");
        await shop.PublishAsync(Click(InteractionKind.RecommendationClicked, "v", "a", response, _now));
        var (kept, undone, late) = (Buy(7), Buy(20), Buy(300));
        await shop.PublishAsync(kept);
        await shop.PublishAsync(undone);
        await CountedAsync(shop, events: 3);
        await ReadAsync(shop, "home", day => day.GetProperty("revenue").GetInt64() == 2_700);

        var cancellation = RecommendationHost.Cancellation(undone);
        foreach (var message in new object[] { cancellation, RecommendationHost.Cancellation(late), cancellation })
        {
            await shop.PublishAsync(message);
        }

        await shop.ConsumedAsync();
        await shop.PublishAsync(late);
        await CountedAsync(shop, events: 4);

        var day = await ReadAsync(shop, "home", day => day.GetProperty("revenue").GetInt64() != 2_700);
        Assert.Equal(
            (1, 1, 700),
            (day.GetProperty("clicks").GetInt64(), day.GetProperty("orders").GetInt64(),
                day.GetProperty("revenue").GetInt64()));

        static OrderPlaced Buy(long pounds) =>
            RecommendationHost.Order(null, "v", _now.AddMinutes(1), ("a", pounds));
    }

    [Fact]
    public async Task An_order_is_not_attributed_if_late_or_of_another_visitor_or_without_an_interaction()
    {
        await using var shop = await StartAsync();
        await shop.SendCatalogueAsync(RecommendationHost.Product("a"), RecommendationHost.Product("b"));
        var response = await shop.QueryAsync("placement=home&anonymousId=v&count=2");
        await shop.PublishAsync(Click(InteractionKind.RecommendationClicked, "v", "a", response, _now));
        await shop.PublishAsync(RecommendationHost.Order(null, "v", _now.AddDays(8), ("a", 1)));
        await shop.PublishAsync(RecommendationHost.Order(null, "v", _now.AddMinutes(-1), ("a", 1)));
        await shop.PublishAsync(RecommendationHost.Order(null, "w", _now.AddMinutes(1), ("a", 1)));
        await shop.PublishAsync(RecommendationHost.Order(null, "v", _now.AddMinutes(1), ("b", 1)));
        await CountedAsync(shop, events: 5);
        await shop.PublishAsync(RecommendationHost.Order(null, "v", _now.AddMinutes(2), ("a", 3)));
        await CountedAsync(shop, events: 6);

        var day = await ReadAsync(shop, "home", day => day.GetProperty("orders").GetInt64() > 0);
        Assert.Equal(1, day.GetProperty("orders").GetInt64());
        Assert.Equal(300, day.GetProperty("revenue").GetInt64());
    }

    [Fact]
    public async Task Nothing_of_an_erased_customer_stays_and_late_events_bring_nothing_back()
    {
        await using var shop = await StartAsync();
        await shop.SendCatalogueAsync(RecommendationHost.Product("a"));
        var response = await shop.QueryAsync("placement=home&anonymousId=v&count=1");
        await shop.PublishAsync(Click(InteractionKind.RecommendationClicked, "v", "a", response, _now));
        await shop.PublishAsync(RecommendationHost.Order("ann", "v", _now.AddMinutes(1), ("a", 1)));
        await CountedAsync(shop, events: 2);
        await ReadAsync(shop, "home", day => day.GetProperty("orders").GetInt64() == 1);

        await shop.PublishAsync(new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "ann",
            AnonymousIds = ["v"],
            RequestedAt = _now,
            PartitionKey = "ann",
        });
        await shop.ConsumedAsync();
        Assert.Equal(0, await CountAsync(shop));
        await shop.PublishAsync(Click(InteractionKind.RecommendationClicked, "v", "a", response, _now));
        await shop.PublishAsync(RecommendationHost.Order("ann", null, _now.AddMinutes(1), ("a", 1)));
        await shop.ConsumedAsync();
        Assert.Equal(0, await CountAsync(shop));
    }

    // The delay is so long that no order is counted before its click arrives, even if the machine stalls.
    private static Task<RecommendationHost> StartAsync() => RecommendationHost.StartAsync(
        new SetClock(_now), ("Recommendation:AttributionDelay", "00:10:00"));

    // Waits for all candidate events, including redelivered ones, then ends the delay so that they are counted.
    private static async Task CountedAsync(RecommendationHost shop, long events)
    {
        await shop.ConsumedAsync();
        await using var connection = await shop.ConnectAsync();
        Assert.Equal(events, await connection.ExecuteAsync(
            "update outcome_events set recorded_at = recorded_at - interval '1 hour'"));
        await shop.SettleAsync();
        Assert.Equal(
            0, await connection.ExecuteScalarAsync<long>("select count(*) from outcome_events where not counted"));
    }

    private static async Task<long> CountAsync(RecommendationHost shop)
    {
        await using var connection = await shop.ConnectAsync();
        return await connection.ExecuteScalarAsync<long>(
            "select (select count(*) from outcome_events) + (select count(*) from answer_touches)");
    }

    private static Task<JsonElement> ReadAsync(
        RecommendationHost shop, string placement, Func<JsonElement, bool> fits) =>
        Eventually.ReadAsync(
            async () => (await shop.Ops.GetFromJsonAsync<JsonElement[]>(
                $"/v1/metrics/placements?placement={placement}&from=2026-11-20&to=2026-11-20"))!.FirstOrDefault(),
            day => day.ValueKind == JsonValueKind.Object && fits(day));

    private static InteractionsRecorded Click(
        InteractionKind kind, string visitor, string product, Recommended response, DateTimeOffset at) => new()
        {
            Interactions = [RecommendationHost.Act(kind, visitor, product, response.RecommendationId, at)],
        };
}

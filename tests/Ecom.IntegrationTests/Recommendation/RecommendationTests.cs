using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Client;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Models;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class RecommendationTests : IAsyncLifetime
{
    private static readonly DateTimeOffset _now = ModelServer.PromotedAt;
    private RecommendationHost _host = null!;

    private ServiceHost Service => _host.Service;

    public async Task InitializeAsync() => _host = await RecommendationHost.StartAsync(new SetClock(_now));

    public Task DisposeAsync() => _host.DisposeAsync().AsTask();

    [Fact]
    public async Task A_promoted_model_gives_personal_lists_without_bought_and_sold_out_products()
    {
        await SendCatalogueAsync("a", "b", "c", "d", "e");
        await _host.PublishAsync(Order("ann", null, _now, ("a", 1)));
        await PromoteAsync(version: 1, [["a", "b", "c"], ["a", "b"], ["c", "d"]]);

        var response = await QueryAsync("customerId=ann&count=3", a => a.Items is [{ Source: "personal" }, ..]);

        Assert.Equal("b", response.Items[0].ProductId);
        Assert.Equal("because_you_bought", response.Items[0].Reason.Code);
        Assert.Equal("Because you bought Product a", response.Items[0].Reason.Text);
        Assert.DoesNotContain(response.Items, item => item.ProductId == "a");
        Assert.False(response.Degraded);
        var why = await Service.CreateClient("ops").GetStringAsync(
            "/v1/recommendations/explain?customerId=ann&productId=b");
        Assert.Contains("\"list\":\"personal\",\"rank\":1,", why, StringComparison.Ordinal);
        Assert.Contains("\"text\":\"Because you bought Product a\"", why, StringComparison.Ordinal);

        await _host.PublishAsync(Product("b", stock: 0) with { Version = 2 });
        await QueryAsync("customerId=ann&count=3", a => a.Items.All(item => item.ProductId != "b"));
    }

    [Fact]
    public async Task Nobody_gets_an_empty_list_before_any_model_or_event()
    {
        await SendCatalogueAsync("a", "b");

        var response = await QueryAsync("customerId=nobody&count=5", a => a.Items.Count == 2);

        Assert.True(response.Degraded);
        Assert.Null(response.Model);
    }

    [Fact]
    public async Task An_anonymous_visitor_gets_a_session_list_that_transfers_on_sign_in()
    {
        await SendCatalogueAsync("a", "b", "c", "d");
        await PromoteAsync(version: 1, [["a", "b"], ["a", "b"], ["c", "d"]]);
        await _host.PublishAsync(View("visitor", "a"));

        var response = await QueryAsync("anonymousId=visitor&count=1", a => a.Items is [{ Source: "session" }]);
        Assert.Equal("b", response.Items[0].ProductId);
        Assert.Equal("because_you_viewed", response.Items[0].Reason.Code);

        await _host.PublishAsync(new CustomerIdentified
        {
            EventId = Guid.NewGuid(),
            CustomerId = "bob",
            AnonymousId = "visitor",
            Source = new Source(),
            IdentifiedAt = _now,
            ReceivedAt = _now,
            PartitionKey = "bob",
        });
        await QueryAsync("customerId=bob&count=1", a => a.Items is [{ Source: "personal", ProductId: "b" }]);
    }

    [Fact]
    public async Task Similar_products_fill_the_product_page_and_the_cart()
    {
        await SendCatalogueAsync("a", "b", "c", "d");
        await PromoteAsync(version: 1, [["a", "b"], ["a", "b"], ["c", "d"], ["c", "d"], ["b", "c"]]);

        var page = await QueryAsync("placement=product&productId=a&count=2", a => a.Model is not null);
        Assert.Equal(("b", "similar"), (page.Items[0].ProductId, page.Items[0].Source));
        Assert.Equal("goes_with", page.Items[0].Reason.Code);

        var cart = await QueryAsync("placement=cart&cart=a,c&count=2", a => a.Items.Count == 2);
        Assert.Equal(["b", "d"], cart.Items.Select(item => item.ProductId).Order());
    }

    [Fact]
    public async Task A_rollback_serves_the_retained_lists_again_and_a_damaged_artefact_changes_nothing()
    {
        await SendCatalogueAsync("a", "b", "c");
        await _host.PublishAsync(View("v", "a"));
        var first = await PromoteAsync(version: 1, [["a", "b"], ["a", "b"]]);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 1);
        await PromoteAsync(version: 2, [["a", "c"], ["a", "c"]]);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 2 && a.Items[0].ProductId == "c");

        await _host.PublishAsync(first with { PreviousVersion = 2 });
        var back = await QueryAsync("anonymousId=v", a => a.Model?.Version == 1 && a.Items[0].ProductId == "b");
        Assert.Equal(1, back.Model!.Generation);

        var sha = Convert.ToHexStringLower(SHA256.HashData("expected"u8));
        _host.Models.Artefacts[sha] = [1, 2, 3];
        await _host.PublishAsync(ModelServer.Promotion(3, sha));
        Assert.Contains("failed", await ReadGenerationsAsync(), StringComparison.Ordinal);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 1);
    }

    [Fact]
    public async Task A_rollback_wins_over_a_pending_list_build_and_over_a_late_older_promotion()
    {
        await SendCatalogueAsync("a", "b", "c");
        await _host.PublishAsync(View("v", "a"));
        var first = await PromoteAsync(version: 1, [["a", "b"], ["a", "b"]]);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 1);

        // The second model's artefact is not available yet, so its lists are still pending when the first is promoted
        // again.
        var (sha, artefact) = ModelServer.Fit([["a", "c"], ["a", "c"]]);
        await _host.PublishAsync(ModelServer.Promotion(2, sha) with { PromotedAt = _now.AddSeconds(1) });
        Assert.Contains("\"modelVersion\":2", await ReadGenerationsAsync(), StringComparison.Ordinal);
        await _host.PublishAsync(first with { PromotedAt = _now.AddSeconds(3) });
        Assert.DoesNotContain("pending", await ReadGenerationsAsync(), StringComparison.Ordinal);
        _host.Models.Artefacts[sha] = artefact;
        await _host.PublishAsync(ModelServer.Promotion(2, sha) with { PromotedAt = _now.AddSeconds(2) });

        await QueryAsync("anonymousId=v", a => a.Model is { Version: 1, Generation: 1 });
    }

    [Fact]
    public async Task Two_replicas_share_the_work_count_once_and_respond_alike()
    {
        await SendCatalogueAsync("a", "b");
        await using var second = await _host.StartReplicaAsync();
        var order = Order("ann", null, _now, ("a", 1));
        var view = View("v", "b");
        await _host.PublishAsync(order);
        await _host.PublishAsync(view);
        await _host.PublishAsync(order);
        await _host.PublishAsync(Order("bea", null, _now, ("b", 1)));
        await _host.PublishAsync(view);
        await _host.PublishAsync(order);

        // A view weighs 1 and an order 20.
        var first = await QueryAsync("placement=email&count=2", a => a.Items is [{ Score: 21 }, { Score: 20 }]);
        var other = await QueryAsync("placement=email&count=2", a => a.Items is [{ Score: 21 }, { Score: 20 }], second);
        Assert.Equal(first.Items, other.Items);
    }

    [Fact]
    public async Task Data_lost_from_redis_is_rebuilt_and_responses_are_degraded_until_then()
    {
        await SendCatalogueAsync("a", "b", "c", "d");
        await _host.PublishAsync(Order("ann", null, _now, ("a", 1)));
        await PromoteAsync(version: 1, [["a", "b", "c"], ["a", "b"], ["c", "d"]]);
        var before = await QueryAsync("customerId=ann&count=2", a => a.Items is [{ Source: "personal" }, ..]);
        Assert.False(before.Degraded);

        // Pause the rebuild until the test has seen a degraded response.
        var paused = await PausedJob.BeginAsync(Service, "refresh");
        var redis = Service.Services.GetRequiredService<IConnectionMultiplexer>().GetDatabase();
        await redis.ScriptEvaluateAsync("redis.call('FLUSHDB')");

        await QueryAsync("customerId=ann&count=2", a => a.Degraded);
        await paused.EndAsync();
        var after = await QueryAsync("customerId=ann&count=2", a => !a.Degraded && a.Model is { Generation: 2 });
        Assert.Equal(before.Items, after.Items);
    }

    [Fact]
    public async Task The_typed_client_requests_cart_recommendations_and_reads_reasons()
    {
        await SendCatalogueAsync("a", "b & c", "d");
        var client = new RecommendationClient(Service.CreateClient("read"));

        var response = await client.GetAsync(
            new RecommendationQuestion { Placement = "cart", Cart = ["b & c"], Count = 2 });

        Assert.Equal(["a", "d"], response.Items.Select(item => item.ProductId).Order());
        Assert.All(response.Items, item => Assert.NotEmpty(item.Reason.Text));
        Assert.True(response.Degraded);
    }

    [Fact]
    public async Task An_invalid_request_is_explained()
    {
        (string Query, HttpStatusCode Expected)[] cases =
        [
            ("placement=nowhere", HttpStatusCode.BadRequest),
            ("count=0", HttpStatusCode.BadRequest),
            ("count=51", HttpStatusCode.BadRequest),
        ];
        foreach (var (query, expected) in cases)
        {
            var response = await Service.CreateClient("read").GetAsync($"/v1/recommendations?{query}");

            Assert.Equal((query, expected), (query, response.StatusCode));
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        }
    }

    [Fact]
    public async Task A_key_without_the_scope_is_rejected()
    {
        var withoutKey = await Service.CreateClient().GetAsync("/v1/recommendations");
        Assert.Equal(HttpStatusCode.Unauthorized, withoutKey.StatusCode);
        var wrongScope = await Service.CreateClient("ingest").GetAsync("/v1/recommendations");
        Assert.Equal(HttpStatusCode.Forbidden, wrongScope.StatusCode);
    }

    private async Task<Response> QueryAsync(string query, Func<Response, bool> fits, ServiceHost? replica = null)
    {
        await _host.SettleAsync();
        using var client = (replica ?? Service).CreateClient("read");
        var json = await client.GetStringAsync($"/v1/recommendations?{query}");
        var response = JsonSerializer.Deserialize<Response>(json, JsonSerializerOptions.Web)!;
        Assert.True(fits(response), json);
        return response;
    }

    private Task SendCatalogueAsync(params string[] products) =>
        _host.SendCatalogueAsync([.. products.Select(product => Product(product))]);

    private async Task<ModelPromoted> PromoteAsync(int version, string[][] baskets)
    {
        // Earlier events must be stored before the lists are built from them.
        await _host.ConsumedAsync();
        var promotion = _host.Models.Offer(version, baskets);
        await _host.PublishAsync(promotion);
        await _host.SettleAsync();
        return promotion;
    }

    private async Task<string> ReadGenerationsAsync()
    {
        await _host.SettleAsync();
        return await _host.Ops.GetStringAsync("/v1/generations");
    }

    private static InteractionsRecorded View(string visitor, string product) =>
        new() { Interactions = [Act(InteractionKind.ProductViewed, visitor, product, null, _now)] };

    private sealed record Response(List<Item> Items, ModelVersion? Model, bool Degraded);

    private sealed record Item(string ProductId, double Score, string Source, ItemReason Reason);

    private sealed record ItemReason(string Code, string Text);

    private sealed record ModelVersion(int Version, long Generation);
}

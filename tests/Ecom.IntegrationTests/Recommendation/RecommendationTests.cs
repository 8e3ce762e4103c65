using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using Ecom.Client;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Models;
using Ecom.Contracts.Orders;
using Ecom.Recommendation;
using Ecom.Recommendation.Refresh;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class RecommendationTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private static readonly DateTimeOffset _now = ModelServer.PromotedAt;
    private readonly string _storage = Directory.CreateTempSubdirectory("ecom-recommendation-").FullName;
    private readonly ConsumedMessages _messages = new();
    private Dictionary<string, string?> _configuration = [];
    private ModelServer? _models;
    private ServiceHost? _service;

    private ServiceHost Service => _service!;

    public async Task InitializeAsync()
    {
        _models = await ModelServer.StartAsync();
        _configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("recommendation")).ConnectionString,
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            ["Services:Training"] = _models.Address,
            ["Storage:Path"] = _storage,
            ["Recommendation:PopularInterval"] = "00:00:01",
            ["Recommendation:RedisTimeout"] = "00:01:00",
        };
        _service = await StartServiceAsync();
    }

    public async Task DisposeAsync()
    {
        await _service!.DisposeAsync();
        await _models!.DisposeAsync();
        Directory.Delete(_storage, recursive: true);
    }

    [Fact]
    public async Task A_promoted_model_gives_personal_lists_without_bought_and_sold_out_products()
    {
        await SendCatalogueAsync("a", "b", "c", "d", "e");
        await PublishAsync(Order("o1", "ann", "a"));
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

        await PublishAsync(Product("b", version: 2, stock: 0));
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
        await PublishAsync(View("visitor", "a"));

        var response = await QueryAsync("anonymousId=visitor&count=1", a => a.Items is [{ Source: "session" }]);
        Assert.Equal("b", response.Items[0].ProductId);
        Assert.Equal("because_you_viewed", response.Items[0].Reason.Code);

        await PublishAsync(new CustomerIdentified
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
        await PublishAsync(View("v", "a"));
        var first = await PromoteAsync(version: 1, [["a", "b"], ["a", "b"]]);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 1);
        await PromoteAsync(version: 2, [["a", "c"], ["a", "c"]]);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 2 && a.Items[0].ProductId == "c");

        await PublishAsync(first with { PreviousVersion = 2 });
        var back = await QueryAsync("anonymousId=v", a => a.Model?.Version == 1 && a.Items[0].ProductId == "b");
        Assert.Equal(1, back.Model!.Generation);

        var sha = Convert.ToHexStringLower(SHA256.HashData("expected"u8));
        _models!.Artefacts[sha] = [1, 2, 3];
        await PublishAsync(ModelServer.Promotion(3, sha));
        await WaitForGenerationsAsync(text => text.Contains("failed", StringComparison.Ordinal));
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 1);
    }

    [Fact]
    public async Task A_rollback_wins_over_a_pending_list_build_and_over_a_late_older_promotion()
    {
        await SendCatalogueAsync("a", "b", "c");
        await PublishAsync(View("v", "a"));
        var first = await PromoteAsync(version: 1, [["a", "b"], ["a", "b"]]);
        await QueryAsync("anonymousId=v", a => a.Model?.Version == 1);

        // The second model's artefact is not available yet, so its lists are still pending when the first is promoted
        // again.
        var (sha, artefact) = ModelServer.Fit([["a", "c"], ["a", "c"]]);
        await PublishAsync(ModelServer.Promotion(2, sha) with { PromotedAt = _now.AddSeconds(1) });
        await WaitForGenerationsAsync(text => text.Contains("\"modelVersion\":2", StringComparison.Ordinal));
        await PublishAsync(first with { PromotedAt = _now.AddSeconds(3) });
        await WaitForGenerationsAsync(text => !text.Contains("pending", StringComparison.Ordinal));
        _models!.Artefacts[sha] = artefact;
        await PublishAsync(ModelServer.Promotion(2, sha) with { PromotedAt = _now.AddSeconds(2) });
        await _messages.WaitAsync();
        await JobCycle.RunAsync<RefreshJob>(Service);
        await JobCycle.RunAsync<CurrentModel>(Service);

        await QueryAsync("anonymousId=v", a => a.Model is { Version: 1, Generation: 1 });
    }

    [Fact]
    public async Task Two_replicas_share_the_work_count_once_and_respond_alike()
    {
        await using var second = await StartServiceAsync();
        await SendCatalogueAsync("a", "b");
        var order = Order("o1", "ann", "a");
        var view = View("v", "b");
        await PublishAsync(order);
        await PublishAsync(view);
        await PublishAsync(order);
        await PublishAsync(Order("o2", "bea", "b"));
        await PublishAsync(view);
        await PublishAsync(order);

        // A view weighs 1 and an order 20.
        var first = await QueryAsync("placement=email&count=2", a => a.Items is [{ Score: 21 }, { Score: 20 }]);
        var other = await QueryAsync("placement=email&count=2", a => a.Items is [{ Score: 21 }, { Score: 20 }], second);
        Assert.Equal(first.Items, other.Items);
    }

    [Fact]
    public async Task Data_lost_from_redis_is_rebuilt_and_responses_are_degraded_until_then()
    {
        await SendCatalogueAsync("a", "b", "c", "d");
        await PublishAsync(Order("o1", "ann", "a"));
        await PromoteAsync(version: 1, [["a", "b", "c"], ["a", "b"], ["c", "d"]]);
        var before = await QueryAsync("customerId=ann&count=2", a => a.Items is [{ Source: "personal" }, ..]);
        Assert.False(before.Degraded);

        // Pause the rebuild until the test has seen a degraded response.
        var paused = await PausedJob.BeginAsync(Service, "refresh");
        await using (var redis = await ConnectionMultiplexer.ConnectAsync(
            _configuration["ConnectionStrings:Redis"] + ",allowAdmin=true"))
        {
            await redis.GetServers()[0].FlushDatabaseAsync(redis.GetDatabase().Database);
        }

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

        var response = await Eventually.ReadAsync(
            () => client.GetAsync(new RecommendationQuestion { Placement = "cart", Cart = ["b & c"], Count = 2 }),
            found => found.Items.Count == 2);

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

    private async Task<ServiceHost> StartServiceAsync()
    {
        var service = await ServiceHost.StartAsync(
            app => app.AddRecommendation(), app => app.MapRecommendation(), _configuration);
        service.Services.GetRequiredService<IBusControl>().ConnectConsumeObserver(_messages);
        return service;
    }

    private Task<Response> QueryAsync(string query, Func<Response, bool> fits, ServiceHost? replica = null)
    {
        var client = (replica ?? Service).CreateClient("read");
        return Eventually.ReadAsync(Read, candidate => candidate is not null && fits(candidate))!;

        // A product in the request may not have reached the catalogue yet.
        async Task<Response?> Read()
        {
            using var response = await client.GetAsync($"/v1/recommendations?{query}");
            return response.StatusCode == HttpStatusCode.NotFound
                ? null
                : await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Response>();
        }
    }

    private async Task SendCatalogueAsync(params string[] products)
    {
        foreach (var product in products)
        {
            await PublishAsync(Product(product, version: 1, stock: 10));
        }

        await QueryAsync("placement=trending&count=50", response => response.Items.Count >= products.Length);
    }

    private async Task<ModelPromoted> PromoteAsync(int version, string[][] baskets)
    {
        // Earlier events must be stored before the lists are built from them.
        await _messages.WaitAsync();
        var promotion = _models!.Offer(version, baskets);
        await PublishAsync(promotion);
        return promotion;
    }

    private Task WaitForGenerationsAsync(Func<string, bool> fits)
    {
        var ops = Service.CreateClient("ops");
        return Eventually.ReadAsync(() => ops.GetStringAsync("/v1/generations"), fits);
    }

    private async Task PublishAsync<T>(T message)
        where T : class
    {
        var id = message switch
        {
            OrderPlaced order => order.EventId,
            InteractionsRecorded interactions => interactions.Interactions[0].EventId,
            _ => Guid.NewGuid(),
        };
        _messages.Expect(id);
        await Service.Services.GetRequiredService<IBus>().Publish(message, context => context.MessageId = id);
    }

    private static ProductChanged Product(string id, long version, int? stock) => new()
    {
        EventId = Guid.NewGuid(),
        ProductId = id,
        Version = version,
        Name = $"Product {id}",
        Stock = stock,
        ChangedAt = _now,
        ReceivedAt = _now,
        PartitionKey = id,
    };

    private static OrderPlaced Order(string orderId, string customer, params string[] products) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = orderId,
        CustomerId = customer,
        Lines = [.. products.Select(product => new OrderLine
        {
            ProductId = product,
            Quantity = 1,
            UnitPrice = Pounds(1),
        })],
        Total = Pounds(products.Length),
        Source = new Source(),
        PlacedAt = _now,
        ReceivedAt = _now,
        PartitionKey = customer,
    };

    private static InteractionsRecorded View(string visitor, string product) => new()
    {
        Interactions =
        [
            new Interaction
            {
                EventId = Guid.NewGuid(),
                Kind = InteractionKind.ProductViewed,
                AnonymousId = visitor,
                ProductId = product,
                Source = new Source(),
                OccurredAt = _now,
                ReceivedAt = _now,
                PartitionKey = visitor,
            },
        ],
    };

    private static Money Pounds(long amount) => new()
    {
        Amount = amount * 100,
        Currency = "GBP",
        BaseAmount = amount * 100,
        BaseCurrency = "GBP",
    };

    private sealed record Response(List<Item> Items, ModelVersion? Model, bool Degraded);

    private sealed record Item(string ProductId, double Score, string Source, ItemReason Reason);

    private sealed record ItemReason(string Code, string Text);

    private sealed record ModelVersion(int Version, long Generation);
}

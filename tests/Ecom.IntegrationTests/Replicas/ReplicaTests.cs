using System.Text.Json;
using Ecom.Cli.Services;
using Ecom.Contracts.Orders;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>Two replicas of every consumer share the work and count each event once.</summary>
[Trait("Length", "Long")]
public sealed class ReplicaTests(EmptyShop shop) : IClassFixture<EmptyShop>
{
    private const int Orders = 60;
    private const int ViewsPerOrder = 5;
    private const int Customers = 15;
    private const int Products = 12;

    private static readonly string[] _consumers =
        ["feature-store", "fraud", "profiling", "recommendation", "forecasting", "analytics"];

    // Keys without an entity: lists shared by all visitors, each service's marker for detecting data loss, and the
    // checkpoints that it resumes from, which a cluster does not have.
    private static readonly string[] _untagged =
    [
        "recommendation:popular", "recommendation:trending", "recommendation:segments",
        "feature-store:marker", "fraud:marker", "profiling:marker", "recommendation:marker",
        "feature-store:marker:fence", "fraud:marker:fence", "profiling:marker:fence", "recommendation:marker:fence",
        "feature-store:g1:position", "fraud:g1:position", "profiling:position",
    ];

    private readonly Random _random = new(7);

    [Fact]
    public async Task Two_replicas_of_each_service_agree_with_a_recount_although_every_message_arrives_twice()
    {
        var replicas = new List<ServiceHost>();
        foreach (var service in _consumers)
        {
            replicas.AddRange(shop.Services[service], await shop.Services.AddReplicaAsync(service));
        }

        var work = replicas.ConvertAll(replica => new Deliveries([replica]));

        await SendTwiceAsync();
        await shop.Services.SettleAsync();

        await shop.Services.AssertRecountAsync();
        Assert.Equal(Orders, await CountAsync("count(*) from fraud.decisions"));
        Assert.Equal(Orders, await CountAsync("count(*) from analytics.visits"));
        Assert.Equal(Orders, await CountAsync("sum(orders) from recommendation.product_days"));
        Assert.Equal(Orders * ViewsPerOrder, await CountAsync("sum(views) from recommendation.product_days"));
        Assert.All(work, deliveries => Assert.NotEqual(0, deliveries.Count));
        await AssertTaggedAsync();
    }

    // The outbox is held back, and then races against a shuffled copy of the log.
    private async Task SendTwiceAsync()
    {
        var (ingestion, storefront) = (shop.Services["ingestion"], shop.WithKey("storefront"));
        var products = Enumerable.Range(0, Products)
            .Select(number => new { product_id = $"p{number}", name = "Mug", stock = 90 });
        await storefront.PutAsync("ingestion", "/v1/products/bulk", new { products });
        await shop.Services.SettleAsync();
        var relay = ingestion.Services.GetServices<IHostedService>().OfType<OutboxRelay>().Single();
        await relay.StopAsync(default);
        foreach (var batch in Enumerable.Range(0, Orders).Select(CreateVisit))
        {
            Assert.Equal(0, (int)(await storefront.PostAsync("ingestion", "/v1/batch", new { batch }))["rejected"]!);
        }

        using var client = ingestion.CreateClient();
        client.DefaultRequestHeaders.Add("X-Api-Key", ApiKeyFile.Read(shop.Instance)["admin"]);
        var log = await Eventually.ReadAsync(
            () => new MessageLog(client).ReadAsync(null, default), one => one.CaughtUp);
        var bus = ingestion.Services.GetRequiredService<IBus>();
        var copying = Task.WhenAll(
            from copy in log.Messages.OrderBy(_ => _random.Next())
            let type = typeof(OrderPlaced).Assembly.GetType(copy.Type)!
            let message = Outbox.Deserialize(JsonSerializer.SerializeToUtf8Bytes(copy.Body), type)
            select bus.Publish(message, type, context => context.MessageId = copy.MessageId));
        await Task.WhenAll(copying, relay.StartAsync(default));
    }

    // No visit is near the start of a window that the recount compares.
    private object[] CreateVisit(int number)
    {
        var (userId, order) = ($"c{number % Customers}", $"o{number}");
        var timestamp = DateTimeOffset.UtcNow.AddHours(-1 - (number * 10));
        var context = new { sessionId = order, device = new { id = $"d-{userId}" }, userAgent = Browser.UserAgent };
        var products = new[] { new { product_id = $"p{_random.Next(Products)}", price = 2.5, quantity = 2 } };
        var card = $"card{_random.Next(20)}";
        return
        [
            new { type = "identify", userId, anonymousId = $"a-{userId}", timestamp },
            .. Enumerable.Range(number, ViewsPerOrder)
                .Select(view => Track("Product Viewed", new { product_id = $"p{view % Products}" })),
            Track("Payment Attempted", new { payment_id = order, amount = 5, card_fingerprint = card }),
            Track("Order Completed", new { order_id = order, products }),
            .. number % 4 == 0 ? [Track("Order Refunded", new { order_id = order, total = 1 })] : Array.Empty<object>(),
        ];

        object Track(string name, object properties) => new { @event = name, userId, timestamp, context, properties };
    }

    private async Task<long> CountAsync(string query) =>
        (await shop.ConsoleDatabase.QueryAsync<long>($"select (select {query})::bigint", null, default)).Single();

    // A cluster keeps keys of one tag together, and an entity's keys are changed together.
    private async Task AssertTaggedAsync()
    {
        var redis = shop.Services["fraud"].Services.GetRequiredService<IConnectionMultiplexer>();
        var keys = await redis.GetServers()[0].KeysAsync(pageSize: 1_000).Select(key => $"{key}").ToArrayAsync();
        Assert.NotEmpty(keys);
        Assert.All(keys.Except(_untagged), key => Assert.Matches("^[a-z-]+:[^{}]*{[^{}]+}", key));
    }
}

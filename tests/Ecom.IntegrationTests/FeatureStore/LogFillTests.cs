using System.Text.Json;
using Dapper;
using Ecom.Features.Online;
using Ecom.FeatureStore;
using Ecom.Hosting.Keys;
using Ecom.Ingestion;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>A feature store that is deployed late gets its events from ingestion's log instead of the bus.</summary>
public sealed class LogFillTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task A_late_store_is_backfilled_from_the_log_idempotently()
    {
        await using var ingestion = await ServiceHost.StartAsync(
            builder => builder.AddIngestion(),
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            });
        await SendAsync(ingestion);
        var database = await backends.CreateDatabaseAsync("feature_store");
        var redis = await backends.CreateRedisDatabaseAsync();
        await using var store = await ServiceHost.StartAsync(
            builder => builder.AddFeatureStore(),
            app => app.MapFeatureStore(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:Redis"] = redis,
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
                ["Services:Ingestion"] = ingestion.Address.ToString(),
            });
        using var client = store.CreateClient(Scopes.Admin);

        await FillAsync(client);
        await RebuiltAsync(client);
        var first = await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late");
        // Pause the rebuild until the test has seen the degraded state.
        var paused = await PausedJob.BeginAsync(store, "rebuild");
        await FillAsync(client);
        await Eventually.ReadAsync(
            () => client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late"),
            during => during.GetProperty("degraded").GetBoolean());
        await paused.EndAsync();
        await RebuiltAsync(client);
        var second = await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late");
        await ForgetMessagesAsync(database, redis);
        await FillAsync(client);
        var third = await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late");

        Assert.Equal(1, Value(first, "customer_orders_30d"));
        Assert.Equal(3, Value(first, "customer_views_30d"));
        Assert.Equal(1, Value(second, "customer_orders_30d"));
        Assert.Equal(3, Value(second, "customer_views_30d"));
        Assert.Equal(1, Value(third, "customer_orders_30d"));
        Assert.Equal(3, Value(third, "customer_views_30d"));
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        Assert.Equal(5, await connection.ExecuteScalarAsync<long>("select count(*) from shop_events"));
        Assert.Contains(
            "feature-store-order-placed", await connection.QueryAsync<string>("select endpoint from inbox"));
    }

    [Fact]
    public async Task Switching_from_backfill_to_live_events_loses_and_duplicates_nothing()
    {
        var broker = (await backends.CreateVirtualHostAsync()).ToString();
        await using var ingestion = await ServiceHost.StartAsync(
            builder => builder.AddIngestion(),
            app => app.MapIngestion(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("ingestion")).ConnectionString,
                ["ConnectionStrings:RabbitMq"] = broker,
            });

        // There is no subscriber yet, so the bus drops these.
        await SendViewsAsync(ingestion, 0, 30);
        await Eventually.ReadAsync(
            () => IngestionFixture.GetAsync(ingestion, "/v1/summary", Scopes.Ops),
            summary => summary.GetProperty("outbox").GetProperty("rows").GetInt64() == 0);
        var database = await backends.CreateDatabaseAsync("feature_store");
        await using var store = await ServiceHost.StartAsync(
            builder => builder.AddFeatureStore(),
            app => app.MapFeatureStore(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = broker,
                ["Services:Ingestion"] = ingestion.Address.ToString(),
            });
        using var client = store.CreateClient(Scopes.Admin);
        using var begun = await client.PostAsync("/v1/log-fills", null);
        begun.EnsureSuccessStatusCode();
        await SendViewsAsync(ingestion, 30, 120);

        await Eventually.ReadAsync(
            async () => await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late"),
            read => !read.GetProperty("degraded").GetBoolean() && Value(read, "customer_views_30d") == 150);
        Assert.True(
            (await client.GetFromJsonAsync<JsonElement[]>("/v1/log-fills"))![0].GetProperty("done").GetBoolean());

        // A rebuild that was interrupted near its end before the backfill starts over.
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        var next = await connection.QuerySingleAsync<int>("""
            insert into generations (generation, state, definitions, epoch, done, reached)
            select generation + 1, 'building', definitions, epoch, 149, ':ffffffff-ffff-ffff-ffff-ffffffffffff'
            from generations where state = 'active'
            returning generation
            """);
        var online = store.Services.GetRequiredService<OnlineFeatures>();
        await Eventually.BeTrueAsync(() => Task.FromResult(online.Active.Generation == next));
        Assert.Equal(
            150, Value(await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late"), "customer_views_30d"));
    }

    private static async Task SendViewsAsync(ServiceHost ingestion, int from, int count)
    {
        using var client = ingestion.CreateClient(Scopes.Ingest);
        foreach (var i in Enumerable.Range(from, count))
        {
            using var response = await client.PostAsJsonAsync("/v1/track", new
            {
                type = "track",
                @event = "Product Viewed",
                userId = "late",
                messageId = $"view-{i}",
                properties = new { product_id = "p1" },
            });
            Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        }
    }

    // Simulates the passing of weeks: prunes the inbox and the applied message ids in Redis.
    private static async Task ForgetMessagesAsync(TestDatabase database, string redis)
    {
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        Assert.NotEqual(0, await connection.ExecuteAsync("delete from inbox"));
        await using var server = await ConnectionMultiplexer.ConnectAsync(redis);
        var keys = server.GetServers()[0].Keys(server.GetDatabase().Database, "*:applied").ToArray();
        Assert.NotEqual(0, await server.GetDatabase().KeyDeleteAsync(keys));
    }

    private static async Task SendAsync(ServiceHost ingestion)
    {
        var events = Enumerable.Range(1, 3).Select(i => (object)new
        {
            type = "track",
            @event = "Product Viewed",
            userId = "late",
            messageId = $"view-{i}",
            timestamp = TimeProvider.System.GetUtcNow().AddHours(-i),
            properties = new { product_id = $"p{i}", name = "A mug", price = 2.5, currency = "GBP" },
        }).Append(new
        {
            type = "track",
            @event = "Order Completed",
            userId = "late",
            messageId = "order-1",
            timestamp = TimeProvider.System.GetUtcNow().AddHours(-1),
            properties = new
            {
                order_id = "o1",
                total = 5.0,
                currency = "GBP",
                products = new[] { new { product_id = "p1", name = "A mug", price = 2.5, quantity = 2 } },
            },
        });
        using var client = ingestion.CreateClient(Scopes.Ingest);
        using var response = await client.PostAsJsonAsync("/v1/batch", new { batch = events });
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    private static async Task FillAsync(HttpClient client)
    {
        using var begun = await client.PostAsync("/v1/log-fills", null);
        begun.EnsureSuccessStatusCode();
        Assert.NotEmpty((await client.GetFromJsonAsync<JsonElement[]>("/v1/audit?subject=log-fill"))!);
        await Eventually.ReadAsync(
            async () => (await client.GetFromJsonAsync<JsonElement[]>("/v1/log-fills"))![0],
            fill => fill.GetProperty("done").GetBoolean());
    }

    private static async Task RebuiltAsync(HttpClient client) => await Eventually.ReadAsync(
        async () => await client.GetFromJsonAsync<JsonElement>("/v1/features/customer/late"),
        read => !read.GetProperty("degraded").GetBoolean());

    private static double Value(JsonElement read, string feature) => read.GetProperty("features").EnumerateArray()
        .Single(each => each.GetProperty("name").GetString() == feature).GetProperty("value").GetDouble();
}

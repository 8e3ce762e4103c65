using System.Text.Json;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore;
using Ecom.FeatureStore.Features;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>Runs the feature store on its own Redis, publishes events and tracks the expected states.</summary>
public abstract class RedisLossFixture(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private readonly Dictionary<EntityKey, EntityState> _expected = [];
    private string _redis = null!;
    private int _sent;
    private PooledVirtualHost _broker = null!;

    protected static DateTimeOffset Now { get; } = TimeProvider.System.GetUtcNow();

    protected virtual TimeProvider Clock => TimeProvider.System;

    protected TestDatabase Database { get; private set; } = null!;

    protected ServiceHost Store { get; private set; } = null!;

    protected HttpClient Client { get; private set; } = null!;

    protected Generation Active => Store.Services.GetRequiredService<Generations>().Active;

    public async Task InitializeAsync()
    {
        _broker = await backends.BorrowVirtualHostAsync("feature-store");
        _redis = await StartRedisAsync(backends);
        Database = await backends.CreateDatabaseAsync("feature_store");
        await MakeFirstGenerationAsync();
        await StartAsync();
    }

    public async Task DisposeAsync()
    {
        Client.Dispose();
        await Store.DisposeAsync();
        _broker.Dispose();
    }

    /// <returns>StackExchange.Redis configuration.</returns>
    protected abstract Task<string> StartRedisAsync(Backends backends);

    protected async Task StartAsync()
    {
        Store = await ServiceHost.StartAsync(
            builder =>
            {
                builder.Services.AddSingleton(Clock);
                builder.AddFeatureStore();
            },
            app => app.MapFeatureStore(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = Database.ConnectionString,
                ["ConnectionStrings:Redis"] = _redis + ",connectTimeout=1000,asyncTimeout=1000",
                ["ConnectionStrings:RabbitMq"] = _broker.Address.ToString(),
            });
        Client = Store.CreateClient(Scopes.Admin);
    }

    // On a busy machine, a slow server must not be treated as unavailable.
    protected Task<ConnectionMultiplexer> ConnectAsync() =>
        ConnectionMultiplexer.ConnectAsync(_redis + ",allowAdmin=true,asyncTimeout=60000");

    protected async Task PublishAsync(int count)
    {
        var bus = Store.Services.GetRequiredService<IBus>();
        for (var i = 0; i < count; i++)
        {
            var (n, id) = (_sent++, Guid.NewGuid());
            var message = new InteractionsRecorded
            {
                Interactions = [.. Enumerable.Range(0, 3).Select(j => ShopMessages.Viewed(
                    Now.AddMinutes(-n - (60 * j)), $"c{n % 4}", $"p{(n + j) % 5}", session: $"s{n % 7}"))],
            };
            foreach (var delta in ShopFeatures.Set.Fold(id, ShopEvents.From(message)))
            {
                _expected.TryAdd(delta.Entity, new EntityState(ShopFeatures.Set, delta.Entity.Kind));
                _expected[delta.Entity].Apply(delta);
            }

            // Every message is delivered twice.
            await bus.Publish(message, publish => publish.MessageId = id);
            await bus.Publish(message, publish => publish.MessageId = id);
        }
    }

    protected Task RecordedAsync() => Eventually.ReadAsync(CountEventsAsync, count => count == _sent * 3L);

    protected Task<long> CountEventsAsync() => ScalarAsync("select count(*) from shop_events");

    protected async Task<long> ScalarAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(Database.ConnectionString);
        return await connection.ExecuteScalarAsync<long>(sql);
    }

    protected async Task<bool> IsDegradedAsync()
    {
        using var response = await Client.GetAsync("/v1/features/customer/c0");
        return response.IsSuccessStatusCode
            && (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("degraded").GetBoolean();
    }

    // The store has not recovered if it has not yet detected the loss.
    protected async Task<bool> IsRecoveredAsync() =>
        await Store.Services.GetRequiredService<RedisEpoch>().TryReadAsync() is { } epoch
        && Active.Epoch == epoch
        && !await IsDegradedAsync();

    /// <returns>The active generation.</returns>
    protected async Task<int> EqualsExpectedAsync()
    {
        await RecordedAsync();
        await Eventually.BeTrueAsync(IsRecoveredAsync);
        Assert.True(_expected.Count > 15);
        await using var redis = await ConnectAsync();
        var active = OpenStore(redis);
        foreach (var (entity, state) in _expected)
        {
            StoredStates.AssertEqual(state, await active.ReadStoredAsync(entity, default));
        }

        return active.Generation;
    }

    // Uses the test's own connection, because the service's connection times out after one second.
    protected RedisFeatureStore OpenStore(IConnectionMultiplexer redis) =>
        new(redis.GetDatabase(), ShopFeatures.Set, "feature-store", Active.Number, TimeProvider.System);

    protected async Task<uint> ErrorsAsync() => (await Store.Services.GetRequiredService<Broker>()
        .ReadQueueAsync("feature-store_error", default))?.Messages ?? 0;

    // If Redis does not respond within one second, the service starts without an epoch and replaces generation 1.
    private async Task MakeFirstGenerationAsync()
    {
        await using var redis = await ConnectAsync();
        var epochs = new RedisEpoch(redis, new ServiceIdentity("feature-store"));
        var epoch = await Eventually.ReadAsync(epochs.TryReadAsync, read => read is not null);
        await using var database = NpgsqlDataSource.Create(Database.ConnectionString);
        await new Generations(database, TimeProvider.System).EnsureFirstAsync(ShopFeatures.Set.Version, epoch, default);
    }
}

using Ecom.FeatureStore;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>Runs two replicas of the feature store on their own servers, with a fixed clock.</summary>
public sealed class FeatureStoreFixture : IAsyncLifetime
{
    /// <summary>The current time of the services. All events in these tests are earlier.</summary>
    public static readonly DateTimeOffset Now = new(2025, 6, 15, 12, 30, 0, TimeSpan.Zero);

    private readonly Backends _backends = new();
    private readonly ConsumedMessages _messages = new();
    private PooledVirtualHost _broker = null!;

    internal ServiceHost First { get; private set; } = null!;

    internal ServiceHost Second { get; private set; } = null!;

    internal TestDatabase Database { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        await _backends.InitializeAsync();
        _broker = await _backends.BorrowVirtualHostAsync("feature-store");
        Database = await _backends.CreateDatabaseAsync("feature_store");
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = Database.ConnectionString,
            ["ConnectionStrings:Redis"] = await _backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = _broker.Address.ToString(),
        };
        First = await StartAsync(configuration);
        Second = await StartAsync(configuration);
    }

    public async Task DisposeAsync()
    {
        await First.DisposeAsync();
        await Second.DisposeAsync();
        _broker.Dispose();
        await _backends.DisposeAsync();
    }

    /// <summary>
    /// Publishes as ingestion's outbox does: with a message id that stays the same on every delivery.
    /// </summary>
    public Task PublishAsync<T>(Guid messageId, T message)
        where T : class
    {
        _messages.Expect(messageId);
        return First.Services.GetRequiredService<IBus>().Publish(message, publish => publish.MessageId = messageId);
    }

    /// <summary>
    /// Waits until every message is consumed and written to both Redis and history. A feature can become visible before
    /// the history of its message.
    /// </summary>
    public Task QuiesceAsync() => _messages.WaitAsync();

    private async Task<ServiceHost> StartAsync(Dictionary<string, string?> configuration)
    {
        var host = await ServiceHost.StartAsync(
            builder =>
            {
                builder.Services.AddSingleton<TimeProvider>(new FixedClock());
                builder.AddFeatureStore();
            },
            app => app.MapFeatureStore(),
            configuration);
        host.Services.GetRequiredService<IBusControl>().ConnectConsumeObserver(_messages);
        return host;
    }

    private sealed class FixedClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => Now;
    }
}

/// <summary>The classes that share one <see cref="FeatureStoreFixture"/>. Each test uses ids of its own.</summary>
[CollectionDefinition(nameof(FeatureStoreFixture))]
public sealed class SharedFeatureStoreFixture : ICollectionFixture<FeatureStoreFixture>;

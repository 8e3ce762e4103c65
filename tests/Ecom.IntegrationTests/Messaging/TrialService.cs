using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Dapper;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using RabbitMQ.Client;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Controls the consumers of <see cref="TrialService"/> and records their deliveries.</summary>
internal sealed class TrialScript
{
    /// <summary>Runs before the effect of the fragile consumer; may throw.</summary>
    public Func<OrderPlaced, CancellationToken, Task> Before { get; set; } = (_, _) => Task.CompletedTask;

    /// <summary>Deliveries by consumer and order.</summary>
    public ConcurrentDictionary<(string Consumer, string OrderId), int> Seen { get; } = new();

    /// <summary>Waits until a consumer has received an order the given number of times.</summary>
    public Task SeenAsync(string consumer, string orderId, int times) => Eventually.ReadAsync(
        () => Task.FromResult(Seen.GetValueOrDefault((consumer, orderId))), seen => seen == times);

    public void Count(string consumer, string orderId) =>
        Seen.AddOrUpdate((consumer, orderId), 1, (_, times) => times + 1);
}

/// <summary>Runs the script, then writes one row per message.</summary>
internal sealed class FragileConsumer(TrialScript script, NpgsqlDataSource database) : IConsumer<OrderPlaced>
{
    public async Task Consume(ConsumeContext<OrderPlaced> context)
    {
        script.Count("fragile", context.Message.OrderId);
        await script.Before(context.Message, context.CancellationToken);
        await using var connection = await database.OpenConnectionAsync(context.CancellationToken);
        await using var transaction = await connection.BeginTransactionAsync(context.CancellationToken);
        if (await InboxEntry.From(context).TryRecordAsync(connection, context.CancellationToken))
        {
            await connection.ExecuteAsync(
                "insert into effects (order_id) values (@OrderId)", new { context.Message.OrderId });
        }

        await transaction.CommitAsync(context.CancellationToken);
    }
}

/// <summary>A service whose consumer fails on demand.</summary>
internal sealed class TrialService : IAsyncDisposable
{
    public const string Queue = "trial-live";
    public const string Consumer = "trial-order-placed";
    private readonly TestDatabase _database;
    private readonly string _broker;
    private readonly string[] _delays;
    private ServiceHost? _host;

    private TrialService(TestDatabase database, string broker, string[] delays)
    {
        _database = database;
        _broker = broker;
        _delays = delays;
    }

    public TrialScript Script { get; } = new();

    public Uri BrokerAddress => new(_broker);

    /// <summary>Setting <c>Messaging:MissingConsumerTimeout</c> of the next start; null is the default.</summary>
    public string? MissingConsumerTimeout { get; set; }

    /// <summary>Stops all consumers without notifying the service.</summary>
    /// <param name="timeout">How long in-flight messages may take to finish, or null for no limit.</param>
    public async Task DropConsumersAsync(TimeSpan? timeout = null)
    {
        using var limit = new CancellationTokenSource(timeout ?? Timeout.InfiniteTimeSpan);
        await _host!.Services.GetRequiredService<IBusControl>().StopAsync(limit.Token);
    }

    /// <summary>Waits until the consumer monitor finds a consumer on every queue.</summary>
    public Task WatchedAsync()
    {
        var queues = _host!.Services.GetRequiredService<WatchedQueues>();
        var before = queues.CompleteChecks;
        return Eventually.BeTrueAsync(() => Task.FromResult(queues.CompleteChecks > before));
    }

    /// <summary>Gets whether the service is stopping by itself.</summary>
    public bool IsStopping =>
        _host!.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested;

    public IServiceProvider Services => _host!.Services;

    public Broker Broker => _host!.Services.GetRequiredService<Broker>();

    /// <param name="backends">Provides the servers.</param>
    /// <param name="broker">A dedicated broker, or null for a virtual host on the shared one.</param>
    /// <param name="delays">The intervals of the delayed retries.</param>
    public static async Task<TrialService> StartAsync(Backends backends, Uri? broker, params string[] delays) =>
        await StartOnAsync(backends, $"{broker ?? await backends.CreateVirtualHostAsync()}", delays);

    /// <summary>Starts the service on the broker nodes of a connection string.</summary>
    public static async Task<TrialService> StartOnAsync(Backends backends, string broker, params string[] delays)
    {
        var database = await backends.CreateDatabaseAsync("trial");
        var service = new TrialService(database, broker, delays);
        await service.StartAsync();
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var command = source.CreateCommand("create table effects (order_id text not null)");
        await command.ExecuteNonQueryAsync();
        return service;
    }

    public async Task StartAsync()
    {
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = _database.ConnectionString,
            ["ConnectionStrings:RabbitMq"] = _broker,
            ["Messaging:RetryDelays:0"] = "00:00:00.010",
        };
        if (MissingConsumerTimeout is not null)
        {
            configuration["Messaging:MissingConsumerTimeout"] = MissingConsumerTimeout;
        }

        foreach (var (position, delay) in _delays.Index())
        {
            configuration[$"Messaging:LaterRetryDelays:{position}"] = delay;
        }

        _host = await ServiceHost.StartAsync(
            builder =>
            {
                builder.AddServiceDefaults("trial");
                builder.AddPostgres(typeof(TrialService).Assembly);
                builder.AddMessaging(typeof(TrialService).Assembly);
                builder.Services.AddSingleton(Script);
                ObserveWatch(builder.Services);
            },
            app => app.MapServiceDefaults(),
            configuration);
    }

    public async Task StopAsync()
    {
        await _host!.DisposeAsync();
        _host = null;
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
        {
            await _host.DisposeAsync();
        }
    }

    public HttpClient CreateClient(string? scope = Scopes.Ops) => _host!.CreateClient(scope);

    // Async, so that MassTransit's ambient log ends with it: it would not survive a restart of the service.
    public async Task PublishAsync(string orderId, Guid? messageId = null, string? traceParent = null)
    {
        var money = new Money { Amount = 100, Currency = "GBP", BaseAmount = 100, BaseCurrency = "GBP" };
        var at = new DateTimeOffset(2026, 11, 1, 0, 0, 0, TimeSpan.Zero);
        await _host!.Services.GetRequiredService<IBus>().Publish(
            new OrderPlaced
            {
                EventId = Guid.NewGuid(),
                OrderId = orderId,
                Lines = [new OrderLine { ProductId = "tea", Quantity = 1, UnitPrice = money }],
                Total = money,
                Source = new Source(),
                PlacedAt = at,
                ReceivedAt = at,
                PartitionKey = orderId,
            },
            Pipe.Execute<PublishContext>(context =>
            {
                context.MessageId = messageId ?? context.MessageId;
                context.Headers.Set("MT-Activity-Id", traceParent);
            }));
    }

    /// <summary>Puts bytes into the live queue.</summary>
    public async Task SendRawAsync(string body, string? messageId = null)
    {
        await using var channel = await Broker.OpenChannelAsync(default);
        var properties = new BasicProperties
        {
            ContentType = "application/vnd.masstransit+json",
            MessageId = messageId,
            Headers = new Dictionary<string, object?> { ["header"] = messageId, ["ratio"] = 0.5 },
        };
        await channel.BasicPublishAsync(
            string.Empty, Queue, mandatory: true, properties, Encoding.UTF8.GetBytes(body));
    }

    public async Task<string[]> ReadEffectsAsync()
    {
        await using var source = NpgsqlDataSource.Create(_database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        return [.. await connection.QueryAsync<string>("select order_id from effects order by order_id")];
    }

    public async Task<JsonElement> GetAsync(string path)
    {
        using var client = CreateClient();
        return await client.GetFromJsonAsync<JsonElement>(path);
    }

    public async Task<(int Status, JsonElement Body)> PostAsync(string path, object? body = null)
    {
        using var client = CreateClient();
        using var response = await client.PostAsJsonAsync(path, body);
        return ((int)response.StatusCode, await response.Content.ReadFromJsonAsync<JsonElement>());
    }

    /// <summary>Waits for the given number of failed messages of the fragile consumer, and returns them.</summary>
    public async Task<JsonElement[]> ReadErrorsAsync(int count, string state = "parked") =>
        await Eventually.ReadAsync(
            async () =>
            {
                var page = await GetAsync($"/v1/errors?state={state}");
                return page.GetProperty("items").EnumerateArray().ToArray();
            },
            items => items.Length == count);

    private static void ObserveWatch(IServiceCollection services)
    {
        services.Remove(services.Single(one => !one.IsKeyedService && one.ImplementationType == typeof(ConsumerWatch)));
        services.AddSingleton(provider => new WatchedQueues(provider.GetRequiredService<ConsumerQueues>().Names));
        services.AddHostedService(provider => ActivatorUtilities.CreateInstance<ConsumerWatch>(
            provider, new ConsumerQueues(provider.GetRequiredService<WatchedQueues>())));
    }
}

using System.Collections.Concurrent;
using System.Globalization;
using Dapper;
using Ecom.Analytics;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.FeatureStore;
using Ecom.FeatureStore.Features;
using Ecom.Forecasting;
using Ecom.Fraud;
using Ecom.IntegrationTests.FeatureStore;
using Ecom.Profiling;
using Ecom.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>Runs the consumers of shop events, each with several replicas and its own database.</summary>
internal sealed class RunningShop : IAsyncDisposable
{
    private static readonly (string Schema, Action<WebApplicationBuilder> Add, Action<WebApplication> Map)[] _services =
    [
        ("feature_store", Ecom.FeatureStore.Composition.AddFeatureStore, app => app.MapFeatureStore()),
        ("fraud", Ecom.Fraud.Composition.AddFraud, app => app.MapFraud()),
        ("profiling", Ecom.Profiling.Composition.AddProfiling, app => app.MapProfiling()),
        ("recommendation", Ecom.Recommendation.Composition.AddRecommendation, app => app.MapRecommendation()),
        ("forecasting", Ecom.Forecasting.Composition.AddForecasting, app => app.MapForecasting()),
        ("analytics", Ecom.Analytics.Composition.AddAnalytics, app => app.MapAnalytics()),
    ];

    private static readonly Type[] _consumers =
    [
        .. _services.SelectMany(service => service.Add.Method.Module.GetTypes())
            .Where(typeof(IConsumer).IsAssignableFrom),
    ];

    // Selects the effects of events, without columns that only record when or where they were processed.
    private static readonly (string Schema, string Sql)[] _effects =
    [
        ("feature_store", "select id || ' ' || line || ' ' || kind || ' ' || at from shop_events"),
        ("feature_store", "select s::text from sign_ins s"),
        ("fraud", "select payment_id || ' ' || base_amount from decisions"),
        ("fraud", "select payment_id from uncounted"),
        ("fraud", "select (to_jsonb(s) - 'noted_at')::text from sightings s"),
        ("profiling", "select o::text from orders o"),
        ("profiling", "select r::text from refunds r"),
        ("profiling", "select customer_id || ' ' || views || ' ' || carts || ' ' || last_seen_at from customers"),
        ("recommendation", "select v::text from visitor_products v"),
        ("recommendation", "select (product_id, day, orders, carts, views)::text from product_days"),
        ("recommendation", "select product_id || ' ' || version || ' ' || stock from products"),
        ("forecasting", "select l::text from order_lines l"),
        ("forecasting", "select product_id || ' ' || version || ' ' || told_stock from products"),
        ("analytics", "select kind || (to_jsonb(s) - 'sale_id' - 'visit_id')::text from sales s"),
        ("analytics", "select (to_jsonb(l) - 'sale_id')::text from sale_lines l"),
        ("analytics", "select 'visit' || (to_jsonb(v) - 'visit_id')::text from visits v"),
        ("analytics", "select p::text from products p"),
    ];

    private readonly List<(string Schema, ServiceHost Host, ConsumeCount Count)> _hosts = [];
    private readonly Dictionary<string, TestDatabase> _databases = [];
    private readonly ConcurrentDictionary<Guid, bool> _published = [];
    private string _redis = null!;
    private int _deliveries;

    /// <summary>
    /// Gets the number of published messages that each replica has consumed, excluding messages between services.
    /// </summary>
    public IEnumerable<(string Schema, int Consumed)> Work => _hosts.Select(one => (one.Schema, one.Count.Consumed));

    /// <param name="backends">Servers.</param>
    /// <param name="replicas">Instances of each service.</param>
    /// <param name="ingestion">The address of the log, for rebuilds.</param>
    public static async Task<RunningShop> StartAsync(Backends backends, int replicas, Uri? ingestion = null)
    {
        var shop = new RunningShop { _redis = await backends.CreateRedisDatabaseAsync() };
        var broker = (await backends.CreateVirtualHostAsync()).ToString();
        foreach (var (schema, add, map) in _services)
        {
            shop._databases[schema] = await backends.CreateDatabaseAsync(schema);
            if (schema == "analytics")
            {
                // The tests choose the order of the messages, so it must not read them from the log.
                await shop.QueryAsync(schema, "update log_fill set stage = 'done' returning stage");
            }

            var configuration = new Dictionary<string, string?>
            {
                // Up to twelve services run concurrently, alongside other tests.
                ["ConnectionStrings:Postgres"] =
                    shop._databases[schema].ConnectionString + ";Maximum Pool Size=8",
                ["ConnectionStrings:Redis"] = shop._redis,
                ["ConnectionStrings:RabbitMq"] = broker,
                ["Services:Training"] = AbsentService.Address,
                ["Services:Ingestion"] = ingestion?.ToString() ?? AbsentService.Address,
                ["Telemetry:SampleRatio"] = "0",
            };
            for (var replica = 0; replica < replicas; replica++)
            {
                var host = await ServiceHost.StartAsync(add, map, configuration);
                var count = new ConsumeCount(shop._published);
                host.Services.GetRequiredService<IBusControl>().ConnectConsumeObserver(count);
                shop._hosts.Add((schema, host, count));
            }
        }

        return shop;
    }

    /// <summary>Returns the first replica of a service.</summary>
    public ServiceHost GetHost(string schema) => _hosts.Find(one => one.Schema == schema).Host;

    /// <summary>Reads one column from a service's database.</summary>
    public async Task<IEnumerable<string>> QueryAsync(string schema, string sql)
    {
        await using var connection = new NpgsqlConnection(_databases[schema].ConnectionString);
        return await connection.QueryAsync<string>(sql);
    }

    /// <summary>Publishes as ingestion's outbox does, and waits until every consumer has finished.</summary>
    public async Task DeliverAsync(IEnumerable<(Guid Id, object Message)> messages)
    {
        var bus = _hosts[0].Host.Services.GetRequiredService<IBus>();
        foreach (var (id, message) in messages)
        {
            _published[id] = true;
            var consumer = typeof(IConsumer<>).MakeGenericType(message.GetType());
            _deliveries += _consumers.Count(consumer.IsAssignableFrom);
            await bus.Publish(
                message, message.GetType(), Pipe.Execute<PublishContext>(context => context.MessageId = id));
        }

        await Eventually.ReadAsync(
            () => Task.FromResult(Work.ToArray()), work => work.Sum(one => one.Consumed) >= _deliveries);
    }

    /// <summary>
    /// Returns all effects of the events in a fixed order: the services' rows and the feature states in Redis.
    /// </summary>
    /// <param name="readFrom">An instant after all writes: older tiles depend on when they were written.</param>
    public async Task<IReadOnlyList<string>> EffectsAsync(DateTimeOffset readFrom)
    {
        var effects = new List<string>();
        foreach (var (schema, sql) in _effects)
        {
            effects.AddRange((await QueryAsync(schema, sql)).Select(row => $"{schema}: {row}"));
        }

        await using var redis = await ConnectionMultiplexer.ConnectAsync(_redis);
        effects.AddRange(await StatesAsync(redis, "feature-store", ShopFeatures.Set, readFrom));
        effects.AddRange(await StatesAsync(redis, "fraud", FraudFeatures.Set, DateTimeOffset.UnixEpoch));
        return [.. effects.Order(StringComparer.Ordinal)];
    }

    // Returns the states as a read sees them, because Redis drops expired tiles only on the next write.
    private async Task<IEnumerable<string>> StatesAsync(
        ConnectionMultiplexer redis, string prefix, FeatureSet set, DateTimeOffset readFrom)
    {
        var head = $"{prefix}:g1:{{";
        var store = new RedisFeatureStore(redis.GetDatabase(), set, prefix, 1, TimeProvider.System);
        var entities = Keys(redis)
            .Where(key => key.StartsWith(head, StringComparison.Ordinal) && key.EndsWith('}'))
            .Select(key => key[head.Length..^1].Split(':', 2))
            .Select(parts => new EntityKey(Enum.Parse<EntityKind>(parts[0], ignoreCase: true), parts[1]));
        var states = await Task.WhenAll(entities.Select(async entity =>
            (entity, Fields: StoredStates.FieldsFrom(await store.ReadStoredAsync(entity, default), readFrom))));
        var skipped = set.Definitions.Where(DependsOnArrival).Select(definition => definition.Name).ToHashSet();
        return states.SelectMany(state => state.Fields
            .Where(field => !skipped.Contains(field.Key.Split(':')[0]))
            .Select(field => $"{prefix}: {state.entity.Kind} {state.entity.Id} {field.Key} {field.Value}"));
    }

    // Like a decision, these counts record what was known when a payment arrived, and queues overtake each other.
    // Small attempts are only those of new buyers.
    private static bool DependsOnArrival(FeatureDefinition definition) =>
        definition.Filter.Select(filter => (EventField?)filter.Field).Append(definition.Of).Any(field => field
            is EventField.IsNewBuyer or EventField.IsFamiliar or EventField.IsBlocked or EventField.IsStopped
            or EventField.EarnsTrust or EventField.SmallAttempt);

    /// <summary>Every key of the services in Redis.</summary>
    public async Task<IReadOnlyList<string>> KeysAsync()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_redis);
        return [.. Keys(redis)];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (_, host, _) in _hosts)
        {
            await host.DisposeAsync();
        }
    }

    private IEnumerable<string> Keys(ConnectionMultiplexer redis)
    {
        var number = int.Parse(_redis.Split("defaultDatabase=")[1], CultureInfo.InvariantCulture);
        return redis.GetServers()[0].Keys(number, pageSize: 1_000).Select(key => key.ToString());
    }

    private sealed class ConsumeCount(ConcurrentDictionary<Guid, bool> published) : IConsumeObserver
    {
        private int _consumed;

        public int Consumed => Volatile.Read(ref _consumed);

        public Task PreConsume<T>(ConsumeContext<T> context)
            where T : class => Task.CompletedTask;

        public Task PostConsume<T>(ConsumeContext<T> context)
            where T : class
        {
            if (context.MessageId is { } id && published.ContainsKey(id))
            {
                Interlocked.Increment(ref _consumed);
            }

            return Task.CompletedTask;
        }

        public Task ConsumeFault<T>(ConsumeContext<T> context, Exception exception)
            where T : class => Task.CompletedTask;
    }
}

using System.Collections.Concurrent;
using System.Text.Json;
using Ecom.Analytics;
using Ecom.Analytics.Sales;
using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

[CollectionDefinition(nameof(AnalyticsFixture))]
public sealed class AnalyticsTests : ICollectionFixture<AnalyticsFixture>;

/// <summary>Runs analytics in process for a shop in London, with a stand-in for the other services.</summary>
public class AnalyticsFixture : IAsyncLifetime
{
    private static readonly string[] _otherServices =
        ["Ingestion", "FeatureStore", "Training", "Recommendation", "Forecasting", "Profiling", "Fraud", "Console"];

    private readonly ConsumedMessages _messages = new();
    private readonly Dictionary<string, string?> _configuration = [];
    private WebApplication _others = null!;
    private PooledVirtualHost _broker = null!;
    private string _reset = "";

    /// <summary>Gets the time at which each test starts, a Friday in winter.</summary>
    public static DateTimeOffset Now { get; } = new(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);

    public SetClock Clock { get; } = new(Now);

    public Backends Backends { get; } = new();

    public ServiceHost Service { get; private set; } = null!;

    public TestDatabase Database { get; private set; } = null!;

    public Uri Broker => _broker.Address;

    /// <summary>Gets the other services' responses by path. Any other path returns 404.</summary>
    public ConcurrentDictionary<string, Func<HttpRequest, IResult>> Responses { get; } = [];

    public async Task InitializeAsync()
    {
        await Backends.InitializeAsync();
        _broker = await Backends.BorrowVirtualHostAsync("analytics");
        Database = await Backends.CreateDatabaseAsync("analytics");
        _reset = await CreateResetAsync();
        await StartOthersAsync();
        _configuration["ConnectionStrings:Postgres"] = Database.ConnectionString;
        _configuration["ConnectionStrings:RabbitMq"] = Broker.ToString();
        _configuration["Analytics:WriteInterval"] = "00:00:00.01";
        _configuration["Shop:TimeZone"] = "Europe/London";
        _configuration["Analytics:Webhooks:AllowLoopback"] = "true";
        _configuration["Analytics:PeerTimeout"] = "00:01:00";
        Service = await StartReplicaAsync();
        await SetShopAsync(Get<Shop>().Description);
        await ExecuteAsync("update log_fill set stage = 'done'");
    }

    public async Task DisposeAsync()
    {
        await Service.DisposeAsync();
        await _others.DisposeAsync();
        _broker.Dispose();
        await Backends.DisposeAsync();
    }

    /// <summary>Starts a replica, which the caller disposes, with settings such as <c>Services:Fraud</c>.</summary>
    public async Task<ServiceHost> StartReplicaAsync(params (string Key, string? Value)[] settings)
    {
        var configuration = new Dictionary<string, string?>(_configuration);
        Array.ForEach(settings, setting => configuration[setting.Key] = setting.Value);
        var service = await ServiceHost.StartAsync(
            builder =>
            {
                builder.Services.AddSingleton<TimeProvider>(Clock);
                builder.AddAnalytics();
            },
            app => app.MapAnalytics(),
            configuration);
        service.Services.GetRequiredService<IBusControl>().ConnectConsumeObserver(_messages);
        return service;
    }

    /// <summary>Resets the clock and the responses, and empties every table that the migrations leave empty.</summary>
    public async Task ResetAsync()
    {
        Clock.Now = Now;
        Responses.Clear();
        await using var connection = new NpgsqlConnection(Database.AdministratorConnectionString);
        await connection.OpenAsync();
        await connection.ExecuteAsync(_reset, null, default);
    }

    /// <summary>Changes the shop's settings, and runs both passes that correct the stored days.</summary>
    public async Task SetShopAsync(ShopOptions shop)
    {
        Get<Shop>().Update(shop);
        await Get<ShopDayStore>().UpdateAsync(default);
        await Get<ShopDayStore>().UpdateAsync(default);
    }

    /// <summary>Publishes messages and waits until they are consumed. Interactions share one message.</summary>
    public async Task PublishAsync(params IEnumerable<object> messages)
    {
        object[] all = [.. messages];
        var batches = all.OfType<Interaction>().Chunk(500)
            .Select(interactions => new InteractionsRecorded { Interactions = interactions });
        await Task.WhenAll(all.Where(message => message is not Interaction).Concat(batches).Select(message =>
        {
            var id = Guid.NewGuid();
            _messages.Expect(id);
            return Get<IBus>().Publish(message, (PublishContext context) => context.MessageId = id);
        }));
        await _messages.WaitAsync();
    }

    /// <summary>Returns the body of a request that must succeed.</summary>
    public async Task<JsonElement> GetAsync(string path, string scope = Scopes.Admin)
    {
        using var client = Service.CreateClient(scope);
        using var response = await client.GetAsync(path);
        var body = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{path}: {response.StatusCode} {body}");
        return JsonSerializer.Deserialize<JsonElement>(body);
    }

    public Task<List<T>> QueryAsync<T>(string sql, object? arguments = null) =>
        Get<NpgsqlDataSource>().QueryAsync<T>(sql, arguments, default);

    public Task<int> ExecuteAsync(string sql, object? arguments = null) =>
        Get<NpgsqlDataSource>().ExecuteAsync(sql, arguments, default);

    internal T Get<T>()
        where T : notnull => Service.Services.GetRequiredService<T>();

    private async Task StartOthersAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _others = builder.Build();
        _others.Urls.Add("http://127.0.0.1:0");
        _others.Map("/{**path}", (HttpRequest request) =>
            Responses.TryGetValue(request.Path.Value!, out var respond) ? respond(request) : Results.NotFound());
        await _others.StartAsync();
        Array.ForEach(_otherServices, name => _configuration[$"Services:{name}"] = _others.Urls.First());
    }

    // The replica role turns off triggers and foreign keys.
    private async Task<string> CreateResetAsync()
    {
        const string Sql = """
            select 'set local session_replication_role = replica;'
                || string_agg(format('delete from analytics.%I', relname), ';' order by oid)
            from pg_class
            where relnamespace = 'analytics'::regnamespace and relkind = 'r' and pg_relation_size(oid) = 0
                and relname not in ('leases', 'shared_settings')
            """;

        await using var database = NpgsqlDataSource.Create(Database.ConnectionString);
        return await database.QuerySingleAsync<string>(Sql, null, default);
    }
}

/// <summary>A test that starts with an empty shop.</summary>
[Collection(nameof(AnalyticsFixture))]
public abstract class AnalyticsTest(AnalyticsFixture analytics) : IAsyncLifetime
{
    protected static DateTimeOffset Now => AnalyticsFixture.Now;

    protected AnalyticsFixture Analytics => analytics;

    public virtual Task InitializeAsync() => analytics.ResetAsync();

    public virtual Task DisposeAsync() => Task.CompletedTask;
}

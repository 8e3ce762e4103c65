using System.Collections.Concurrent;
using System.Text.Json;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Training;

/// <summary>Runs training with a scripted feature store and a bus listener.</summary>
internal sealed class TrainingFixture : IAsyncDisposable
{
    private const int RunSeconds = 400;

    private readonly ConcurrentQueue<object> _received = [];
    private readonly ConsumedMessages _messages = new() { IgnoredQueue = "test-ear" };
    private readonly TaskCompletionSource _released = new();
    private readonly string _storage = Directory.CreateTempSubdirectory("ecom-training-").FullName;
    private readonly List<ServiceHost> _replicas = [];
    private PooledVirtualHost? _broker;
    private WebApplication? _featureStore;
    private Dictionary<string, string?> _configuration = [];

    /// <summary>Gets or sets the body of <c>/v1/history/interactions</c>. Null makes the response hang.</summary>
    public byte[]? Interactions { get; set; } = PlantedTastes.ToBody(PlantedTastes.Lines());

    /// <summary>Gets or sets the body of <c>/v1/history/orders</c>.</summary>
    public byte[] Orders { get; set; } = [];

    public ServiceHost Service => _replicas[0];

    /// <summary>Gets the address of the broker that this service publishes to.</summary>
    public string Broker => _configuration["ConnectionStrings:RabbitMq"]!;

    public string Postgres => _configuration["ConnectionStrings:Postgres"]!;

    /// <summary>Gets the last key that the feature store received.</summary>
    public string? KeySeen { get; private set; }

    public static async Task<TrainingFixture> StartAsync(
        Backends backends, params (string Key, string? Value)[] options)
    {
        var fixture = new TrainingFixture();
        await fixture.StartFeatureStoreAsync();
        var database = await backends.CreateDatabaseAsync("training");
        fixture._broker = await backends.BorrowVirtualHostAsync("training");
        fixture._configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = database.ConnectionString,
            ["ConnectionStrings:RabbitMq"] = fixture._broker.Address.ToString(),
            ["Services:FeatureStore"] = fixture._featureStore!.Urls.First(),
            ["Storage:Path"] = fixture._storage,
            ["Training:PollInterval"] = "00:00:00.2",

            // Long enough that a run is released rather than expired, even if the machine stalls for seconds.
            ["Training:LeaseDuration"] = "00:01:00",
            ["Training:Threads"] = "1",
            ["Training:TrainFirstModel"] = "false",
        };
        foreach (var (key, value) in options)
        {
            fixture._configuration[key] = value;
        }

        await fixture.AddReplicaAsync();
        await fixture.ListenAsync();
        return fixture;
    }

    public async Task<ServiceHost> AddReplicaAsync(bool hasOwnFolder = false)
    {
        var configuration = _configuration.ToDictionary();
        configuration["Storage:Path"] += hasOwnFolder ? $"/{Guid.NewGuid():N}" : "";
        var replica = await ServiceHost.StartAsync(
            builder => builder.AddTraining(), app => app.MapTraining(), configuration);
        replica.Services.GetRequiredService<IBus>().ConnectConsumeObserver(_messages);
        lock (_replicas)
        {
            _replicas.Add(replica);
        }

        return replica;
    }

    public string ArtefactFile(string model, int version) =>
        Path.Combine(_storage, "artefacts", model, $"{version}.bin");

    public bool HasWorkLeft() => Directory.EnumerateFileSystemEntries(Path.Combine(_storage, "work")).Any();

    /// <summary>Messages of a type that were published so far.</summary>
    public T[] Received<T>() => [.. _received.OfType<T>()];

    public async Task<T> ReceiveAsync<T>(Func<T, bool> fits)
        where T : class
    {
        var all = await Eventually.ReadAsync(() => Task.FromResult(Received<T>()), heard => heard.Any(fits));
        return all.First(fits);
    }

    public Task PublishAsync<T>(T message, Guid? messageId = null)
        where T : class
    {
        var id = messageId ?? Guid.NewGuid();
        _messages.Expect(id);
        return Service.Services.GetRequiredService<IBus>().Publish(message, context => context.MessageId = id);
    }

    /// <summary>Waits until all published messages are consumed.</summary>
    public Task ConsumedAsync() => _messages.WaitAsync();

    public async Task<JsonElement> GetAsync(string path)
    {
        using var client = Service.CreateClient("read");
        return await client.GetFromJsonAsync<JsonElement>(path);
    }

    public async Task<HttpResponseMessage> PostAsync(string path, object body, string? scope = "ops")
    {
        using var client = Service.CreateClient(scope);
        return await client.PostAsJsonAsync(path, body);
    }

    public async Task<Guid> StartRunAsync(string trainer, object? options = null)
    {
        using var response = await PostAsync("/v1/runs", new { trainer, options });
        Assert.Equal(System.Net.HttpStatusCode.Accepted, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("runId").GetGuid();
    }

    /// <summary>Waits for a state of a run; fails as soon as the run has ended in another.</summary>
    public async Task<JsonElement> WaitForAsync(Guid run, string state)
    {
        var seen = await Eventually.ReadAsync(
            () => GetAsync($"/v1/runs/{run}"),
            response => GetState(response) == state || GetState(response) is "succeeded" or "failed" or "cancelled",
            RunSeconds);
        Assert.True(GetState(seen) == state, seen.ToString());
        return seen;

        static string? GetState(JsonElement response) => response.GetProperty("state").GetString();
    }

    /// <summary>Trains and waits for the version.</summary>
    public async Task<JsonElement> TrainAsync(string trainer, object? options = null)
    {
        var run = await StartRunAsync(trainer, options);
        var ended = await WaitForAsync(run, "succeeded");
        var versions = await GetAsync($"/v1/models/{ended.GetProperty("model").GetString()}/versions");
        return versions.EnumerateArray().Single(version => version.GetProperty("runId").GetGuid() == run);
    }

    public async Task<int> ChampionAsync(string model = "recommendation") =>
        (await GetAsync($"/v1/models/{model}/champion")).GetProperty("version").GetInt32();

    /// <summary>Runs a statement as the service's own role.</summary>
    public async Task ExecuteAsync(string sql)
    {
        await using var command = Service.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _released.TrySetResult();
        foreach (var replica in _replicas)
        {
            await replica.DisposeAsync();
        }

        await _featureStore!.DisposeAsync();
        _broker!.Dispose();
        Directory.Delete(_storage, recursive: true);
    }

    private async Task StartFeatureStoreAsync()
    {
        _featureStore = WebApplication.CreateSlimBuilder().Build();
        _featureStore.Urls.Add("http://127.0.0.1:0");
        _featureStore.MapGet("/v1/history/interactions", RespondAsync);
        _featureStore.MapGet("/v1/history/ratings", RespondRatingsAsync);
        _featureStore.MapGet("/v1/history/orders", () => Results.Bytes(Orders, "application/x-ndjson"));
        _featureStore.MapGet(
            "/v1/history/visits", () => Results.Bytes(Array.Empty<byte>(), "application/x-ndjson"));
        await _featureStore.StartAsync();
    }

    private async Task RespondAsync(HttpContext context)
    {
        KeySeen = context.Request.Headers["X-Api-Key"];
        context.Response.ContentType = "application/x-ndjson";
        if (Interactions is { } body)
        {
            await context.Response.BodyWriter.WriteAsync(body);
            return;
        }

        await context.Response.BodyWriter.WriteAsync(PlantedTastes.ToBody(PlantedTastes.Lines().Take(1)));
        await HoldAsync(context);
    }

    // A hanging response sends no row, because an interaction row is not a rating and would fail the run.
    private Task RespondRatingsAsync(HttpContext context) =>
        Interactions is null ? HoldAsync(context) : RespondAsync(context);

    private async Task HoldAsync(HttpContext context)
    {
        await context.Response.BodyWriter.FlushAsync();
        await Task.WhenAny(_released.Task, Task.Delay(Timeout.Infinite, context.RequestAborted));
    }

    private async Task ListenAsync()
    {
        var ear = Service.Services.GetRequiredService<IBus>().ConnectReceiveEndpoint("test-ear", endpoint =>
        {
            Subscribe<Ecom.Contracts.Models.ModelTrained>(endpoint);
            Subscribe<Ecom.Contracts.Models.ModelPromoted>(endpoint);
            Subscribe<Ecom.Contracts.Models.ModelRolledBack>(endpoint);
            Subscribe<Ecom.Contracts.Models.ModelQualityDegraded>(endpoint);
            Subscribe<Ecom.Contracts.Features.FeatureDriftDetected>(endpoint);
        });
        await ear.Ready;
    }

    private void Subscribe<T>(IReceiveEndpointConfigurator endpoint)
        where T : class =>
        endpoint.Handler<T>(context =>
        {
            _received.Enqueue(context.Message);
            return Task.CompletedTask;
        });
}

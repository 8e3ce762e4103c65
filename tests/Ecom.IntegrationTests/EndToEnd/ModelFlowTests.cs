using System.Text.Json.Nodes;
using Ecom.FeatureStore;
using Ecom.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Follows a model through three services: drift, data checks, rollouts and rollback.</summary>
public sealed partial class ModelFlowTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private readonly string _storage = Directory.CreateTempSubdirectory("ecom-model-flow-").FullName;
    private readonly List<ServiceHost> _hosts = [];
    private Uri _virtualHost = null!;
    private string _redis = null!;
    private ServiceHost _features = null!;
    private ServiceHost _training = null!;
    private ServiceHost _recommendation = null!;

    public async Task InitializeAsync()
    {
        _virtualHost = await backends.CreateVirtualHostAsync();
        _redis = await backends.CreateRedisDatabaseAsync();
        _features = await StartAsync("feature_store", b => b.AddFeatureStore(), app => app.MapFeatureStore());
        _training = await StartAsync(
            "training", b => b.AddTraining(), app => app.MapTraining(), ("Services:FeatureStore", _features.Address));
        _recommendation = await StartAsync(
            "recommendation",
            b => b.AddRecommendation(),
            app => app.MapRecommendation(),
            ("Services:Training", _training.Address));
    }

    public async Task DisposeAsync()
    {
        foreach (var host in _hosts)
        {
            await host.DisposeAsync();
        }

        Directory.Delete(_storage, recursive: true);
    }

    private async Task<ServiceHost> StartAsync(
        string schema,
        Action<WebApplicationBuilder> add,
        Action<WebApplication> map,
        params (string Key, Uri Address)[] services)
    {
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync(schema)).ConnectionString,
            ["ConnectionStrings:Redis"] = _redis,
            ["ConnectionStrings:RabbitMq"] = _virtualHost.ToString(),
            ["Services:Ingestion"] = AbsentService.Address,
            ["Storage:Path"] = Path.Combine(_storage, schema),
            ["Training:Threads"] = "1",
            ["Training:PollInterval"] = "00:00:00.2",
            ["Training:RetrainPause"] = "00:00:00",
            ["Training:DriftCheckInterval"] = "00:00:00",
            ["Recommendation:RedisTimeout"] = "00:01:00",
        };
        foreach (var (key, address) in services)
        {
            configuration[key] = address.ToString();
        }

        Directory.CreateDirectory(configuration["Storage:Path"]!);
        var host = await ServiceHost.StartAsync(add, map, configuration);
        _hosts.Add(host);
        return host;
    }

    private async Task WaitForHistoryAsync(int minRows)
    {
        using var client = _features.CreateClient("ops");
        await Eventually.ReadAsync(
            async () => (await client.GetStringAsync("/v1/history/interactions")).Count(character => character == '\n'),
            rows => rows >= minRows);
    }

    private async Task<JsonNode> RunAsync(object request, string state)
    {
        var started = await PostAsync("/v1/runs", request);
        var run = await WaitAsync(_training, $"/v1/runs/{started["runId"]}", one => one["endedAt"] is not null);
        Assert.True((string?)run["state"] == state, $"{run}");
        return run;
    }

    private async Task<JsonNode> PostAsync(string path, object? body)
    {
        using var response = await _training.CreateClient("ops").PostAsJsonAsync(path, body);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private Task<JsonNode> RecommendAsync(int version) => WaitAsync(
        _recommendation,
        "/v1/recommendations?customerId=c0&count=4",
        response => (int?)response["model"]?["version"] == version,
        scope: "read");

    private static async Task<JsonNode> WaitAsync(
        ServiceHost service, string path, Func<JsonNode, bool> fits, string scope = "ops")
    {
        using var client = service.CreateClient(scope);
        return await Eventually.ReadAsync(async () => (await client.GetFromJsonAsync<JsonNode>(path))!, fits);
    }
}

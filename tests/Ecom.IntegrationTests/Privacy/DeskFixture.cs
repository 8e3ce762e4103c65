using System.Text.Json.Nodes;
using Ecom.Api.Ingestion;
using Ecom.Client;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Privacy;

/// <summary>The six services that store personal data, with the key file of an earlier release.</summary>
public sealed class DeskFixture : IAsyncLifetime, IDisposable
{
    private static readonly string[] _all =
        ["ingestion", "feature-store", "recommendation", "profiling", "fraud", "analytics"];

    private readonly Backends _backends = new();
    private readonly KeyFile _keys = new();
    private readonly DirectoryInfo _storage = Directory.CreateTempSubdirectory();
    private readonly Dictionary<string, Dictionary<string, string?>> _settings = [];

    public Dictionary<string, ServiceHost> Hosts { get; } = [];

    /// <summary>A client of ingestion with the admin key.</summary>
    public HttpClient Http => Hosts["ingestion"].CreateClient(Scopes.Admin);

    public PrivacyClient Client => new(Http);

    public async Task InitializeAsync()
    {
        await _backends.InitializeAsync();
        _keys.With("ingestion", [Scopes.Read]);
        foreach (var scope in new[] { Scopes.Admin, Scopes.Service, Scopes.Privacy })
        {
            _keys.With(ServiceHost.GetKey(scope), [scope]);
        }

        var (broker, redis) = (await _backends.CreateVirtualHostAsync(), await _backends.CreateRedisDatabaseAsync());
        foreach (var name in _all)
        {
            var database = await _backends.CreateDatabaseAsync(name.Replace('-', '_'));
            _settings[name] = new(StringComparer.OrdinalIgnoreCase)
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:Redis"] = redis,
                ["ConnectionStrings:RabbitMq"] = broker.ToString(),
                ["Services:Ingestion"] = AbsentService.Address,
                ["Storage:Path"] = Path.Combine(_storage.FullName, name),
                ["Keys:Path"] = _keys.Path,
                ["Keys:Own"] = name,
                ["Ingestion:MatchDelay"] = "00:00:00",
            };
        }

        await StartAsync(_all);
    }

    public async Task DisposeAsync()
    {
        await Task.WhenAll(Hosts.Values.Select(host => host.DisposeAsync().AsTask()));
        await _backends.DisposeAsync();
    }

    public void Dispose()
    {
        _keys.Dispose();
        _storage.Delete(recursive: true);
    }

    public async Task StartAsync(params string[] names)
    {
        var started = await Task.WhenAll(
            names.Select(name => HostedSystem.StartServiceAsync(name, _settings[name])));
        foreach (var (name, host) in names.Zip(started))
        {
            Hosts[name] = host;
            SetAddress(name, host.Address.ToString());
        }
    }

    public async Task StopAsync(string name)
    {
        SetAddress(name, AbsentService.Address);
        Hosts.Remove(name, out var host);
        await host!.DisposeAsync();
    }

    public Task SettleAsync() => Quiet.SettleAsync(Hosts.Values);

    /// <summary>Sends events, and returns the result of each.</summary>
    public async Task<JsonArray> SendAsync(params object[] batch) =>
        (await PostAsync("/v1/batch", new { batch }))["results"]!.AsArray();

    public async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await Http.PostAsJsonAsync(path, body);
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }

    public async Task<PrivacyRequest> CompleteAsync(Task<PrivacyRequest> request)
    {
        var (client, id) = (Client, (await request).Id);
        return await Eventually.ReadAsync(() => client.GetRequestAsync(id), one => one.State == "completed");
    }

    /// <summary>Waits until every service's part of a person's export names an order, and returns the export.</summary>
    public async Task<string> ExportAsync(PersonRequest person, string orderId)
    {
        var client = Client;
        var export = await Eventually.ReadAsync(
            () => client.ExportAsync(person),
            one => _all.All(name =>
                $"{one.GetProperty("services").GetProperty(name)}".Contains(orderId, StringComparison.Ordinal)));
        return export.GetRawText();
    }

    private void SetAddress(string name, string address)
    {
        var key = $"Services:{name.Replace("-", "", StringComparison.Ordinal)}";
        Hosts["ingestion"].Services.GetRequiredService<IConfiguration>()[key] = _settings["ingestion"][key] = address;
    }
}

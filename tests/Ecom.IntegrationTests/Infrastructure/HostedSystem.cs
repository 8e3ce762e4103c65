using Ecom.Analytics;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Console;
using Ecom.FeatureStore;
using Ecom.Forecasting;
using Ecom.Fraud;
using Ecom.Ingestion;
using Ecom.Profiling;
using Ecom.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training;
using Microsoft.AspNetCore.Builder;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>
/// Runs all services of an instance in the test's process, with the keys and settings of <c>./ecom up</c>. Their code
/// is then compiled once for all tests. The instance has its own PostgreSQL and Redis, and shares the tests' broker.
/// </summary>
internal sealed class HostedSystem(InstanceDirectory instance) : IAsyncDisposable
{
    private readonly Backends _backends = new();
    private readonly Dictionary<string, ServiceHost> _hosts = [];
    private readonly Dictionary<string, Func<Task<ServiceHost>>> _starts = [];

    public ServiceHost this[string service] => _hosts[service];

    /// <summary>Starts one service, given its name and settings.</summary>
    public static Task<ServiceHost> StartServiceAsync(
        string name, IReadOnlyDictionary<string, string?> settings, Uri? address = null)
    {
        return name switch
        {
            "ingestion" => Start(builder => builder.AddIngestion(), app => app.MapIngestion()),
            "feature-store" => Start(builder => builder.AddFeatureStore(), app => app.MapFeatureStore()),
            "training" => Start(builder => builder.AddTraining(), app => app.MapTraining()),
            "recommendation" => Start(builder => builder.AddRecommendation(), app => app.MapRecommendation()),
            "forecasting" => Start(builder => builder.AddForecasting(), app => app.MapForecasting()),
            "profiling" => Start(builder => builder.AddProfiling(), app => app.MapProfiling()),
            "fraud" => Start(builder => builder.AddFraud(), app => app.MapFraud()),
            "analytics" => Start(builder => builder.AddAnalytics(), app => app.MapAnalytics()),
            "console" => Start(builder => builder.AddConsole(), app => app.MapConsole()),
            _ => throw new ArgumentOutOfRangeException(nameof(name)),
        };

        Task<ServiceHost> Start(Action<WebApplicationBuilder> add, Action<WebApplication> map) =>
            ServiceHost.StartAsync(add, map, settings, address);
    }

    /// <param name="variables">Further settings of every service, named like environment variables.</param>
    public async Task StartAsync(params IEnumerable<KeyValuePair<string, string>> variables)
    {
        var environment = await StartServersAsync();
        foreach (var service in ServiceDefinition.All)
        {
            var settings = environment.Build(service, variables.ToDictionary()).ToDictionary(
                pair => pair.Key.Replace("__", ":", StringComparison.Ordinal), string? (pair) => pair.Value);

            // Each service would export the telemetry of the whole process.
            settings.Remove("Telemetry:ConsoleKey");
            settings["StaticWebAssets"] =
                Path.ChangeExtension(ServicePrograms.BuiltProgram(service), "staticwebassets.runtime.json");
            _starts[service.Name] = () =>
                StartServiceAsync(service.Name, settings, ServiceEnvironment.GetAddress(instance, service));
            _hosts[service.Name] = await _starts[service.Name]();
        }

        await Eventually.BeTrueAsync(async () => (await Task.WhenAll(
            _hosts.Keys.Select(name => ServiceProbe.ReadAsync(instance, name, default)))).All(status => status.Ready));
    }

    public async Task RestartAsync(string service, Func<Task>? whileDown = null)
    {
        await StopAsync(service);
        await (whileDown?.Invoke() ?? Task.CompletedTask);
        _hosts[service] = await _starts[service]();
        await Eventually.BeTrueAsync(async () => (await ServiceProbe.ReadAsync(instance, service, default)).Ready);
    }

    public async Task StopAsync(params string[] services)
    {
        await Task.WhenAll(services.Select(name => _hosts[name].DisposeAsync().AsTask()));
        Array.ForEach(services, name => _hosts.Remove(name));
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync([.. _hosts.Keys]);
        await _backends.DisposeAsync();
        await EcomSystem.RemoveAsync(instance.Root, default);
    }

    private async Task<ServiceEnvironment> StartServersAsync()
    {
        await _backends.InitializeAsync();
        var broker = new GivenAddresses { RabbitMq = $"{await _backends.CreateVirtualHostAsync()}" };
        var servers = await new PrivateInfrastructure(instance, forTests: false).StartAsync(broker, _ => { }, default);
        var databases = await new EcomSystem(instance).CreateDatabaseAsync(servers, _ => { }, default);
        await new ServiceProcesses(instance).AssignPortsAsync(default);
        return new ServiceEnvironment(instance, servers, databases, ApiKeyFile.Ensure(instance), sampleRatio: 0);
    }
}

using Ecom.Analytics;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;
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
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>
/// Runs all services of an instance in the test's process, with the keys and settings of <c>./ecom up</c>. Their code
/// is then compiled once for all tests. The instance has its own PostgreSQL and Redis, and shares the tests' broker.
/// </summary>
internal sealed class HostedSystem(InstanceDirectory instance) : IAsyncDisposable
{
    private readonly Backends _backends = new();
    private readonly Dictionary<string, ServiceHost> _hosts = [];
    private readonly Dictionary<string, Dictionary<string, string?>> _settings = [];
    private readonly List<ServiceHost> _replicas = [];
    private GivenAddresses? _broker;

    public ServiceHost this[string service] => _hosts[service];

    /// <summary>Starts one service, given its name and settings.</summary>
    public static Task<ServiceHost> StartServiceAsync(
        string name,
        IReadOnlyDictionary<string, string?> settings,
        Uri? address = null,
        Action<IServiceCollection>? prepare = null)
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
            ServiceHost.StartAsync((builder => prepare?.Invoke(builder.Services)) + add, map, settings, address);
    }

    /// <param name="variables">Further settings of every service, named like environment variables.</param>
    public async Task StartAsync(params IEnumerable<KeyValuePair<string, string>> variables)
    {
        var servers = await StartServersAsync();
        var databases = await new EcomSystem(instance).CreateDatabaseAsync(servers, _ => { }, default);
        await new ServiceProcesses(instance).AssignPortsAsync(default);
        var environment =
            new ServiceEnvironment(instance, servers, databases, ApiKeyFile.Ensure(instance), sampleRatio: 0);
        foreach (var service in ServiceDefinition.All)
        {
            var settings = environment.Build(service, variables.ToDictionary()).ToDictionary(
                pair => pair.Key.Replace("__", ":", StringComparison.Ordinal), string? (pair) => pair.Value);

            // Each service would export the telemetry of the whole process.
            settings.Remove("Telemetry:ConsoleKey");
            settings["StaticWebAssets"] =
                Path.ChangeExtension(ServicePrograms.BuiltProgram(service), "staticwebassets.runtime.json");

            // These delays batch the work of a busy shop. A quiet system must have no work left.
            settings["Ingestion:MatchDelay"] = settings["Analytics:WriteInterval"] = "00:00:00";
            settings["Ingestion:ImportPause"] = "00:00:01";
            settings["Profiling:VisitInterval"] = settings["Profiling:BacklogSettleTime"] = "00:00:00";
            _settings[service.Name] = settings;
            await StartHostAsync(service.Name);
        }

        await Eventually.BeTrueAsync(async () => (await Task.WhenAll(
            _hosts.Keys.Select(name => ServiceProbe.ReadAsync(instance, name, default)))).All(status => status.Ready));
    }

    /// <summary>Stops the services, if they run, and replaces their data with a backup.</summary>
    public async Task RestoreAsync(string backup, RestoreOptions options)
    {
        await StopAsync([.. _hosts.Keys]);
        var servers = await StartServersAsync();
        var restore = await DataRestore.PrepareAsync(new InstanceFiles(instance), backup, options, _ => { }, default);
        await restore.RunAsync(servers, _ => { }, default, external: _broker);
    }

    /// <summary>Starts a further replica of a service, on a port of its own.</summary>
    public async Task<ServiceHost> AddReplicaAsync(string service)
    {
        _replicas.Add(await StartServiceAsync(service, _settings[service]));
        return _replicas[^1];
    }

    /// <inheritdoc cref="Quiet.SettleAsync" />
    public Task SettleAsync() => Quiet.SettleAsync([.. _hosts.Values, .. _replicas]);

    /// <summary>Asserts that <c>./ecom verify --all</c> finds no difference at its first attempt.</summary>
    /// <param name="except">The beginnings of differences that are expected.</param>
    public async Task AssertRecountAsync(params string[] except)
    {
        var verification = new Verification(instance, TimeProvider.System) { RecheckTimeout = TimeSpan.Zero };
        var result = await verification.RunAsync(sample: null, _ => { }, default);
        string[] differences = [.. result.Differences.Select(one => $"{one}")
            .Where(one => !except.Any(start => one.StartsWith(start, StringComparison.Ordinal)))];
        Assert.True(result.Compared > 0 && differences is [], string.Join('\n', differences));
    }

    public async Task RestartAsync(string service, Func<Task>? whileDown = null)
    {
        await StopAsync(service);
        await (whileDown?.Invoke() ?? Task.CompletedTask);
        await StartHostAsync(service);
        await Eventually.BeTrueAsync(async () => (await ServiceProbe.ReadAsync(instance, service, default)).Ready);
    }

    public async Task StopAsync(params string[] services)
    {
        await Task.WhenAll(services.Select(name => _hosts[name].DisposeAsync().AsTask()));
        Array.ForEach(services, name => _hosts.Remove(name));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_replicas.Select(replica => replica.DisposeAsync().AsTask()));
        await StopAsync([.. _hosts.Keys]);
        await _backends.DisposeAsync();
        await EcomSystem.RemoveAsync(instance.Root, default);
    }

    /// <summary>Starts one service with the settings that it had, and does not wait for the others.</summary>
    public async Task StartHostAsync(string name) =>
        _hosts[name] = await StartServiceAsync(name, _settings[name], new Uri(_settings[name]["ASPNETCORE_URLS"]!));

    private async Task<InfrastructureAddresses> StartServersAsync()
    {
        if (_broker is null)
        {
            await _backends.InitializeAsync();
            _broker = new GivenAddresses { RabbitMq = $"{await _backends.CreateVirtualHostAsync()}" };
        }

        return await new PrivateInfrastructure(instance, forTests: false).StartAsync(_broker, _ => { }, default);
    }
}

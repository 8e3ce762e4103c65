using System.Text.Json;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Shops;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.IntegrationTests.Lending;

/// <summary>A running service without data, which one test after another has to itself.</summary>
/// <remarks>
/// A host is stopped instead of lent again if its test brought a server, restarted it, changed its schema, its
/// queues or the shop's settings, or left messages behind.
/// </remarks>
internal sealed class LentHost
{
    private const int MaxIdle = 5;
    private const string Postgres = "ConnectionStrings:Postgres";
    private const string Redis = "ConnectionStrings:Redis";

    // These may differ between two tests of one host, because only the renewed parts read them.
    private static readonly string[] _perTest = ["Services:Training", "Services:Recommendation", "Storage:Path"];
    private static readonly List<LentHost> _idle = [];

    private readonly Backends _backends = new();
    private readonly ReplaceableClock _clock = new();
    private readonly List<ServiceHost> _replicas = [];
    private readonly string _name;
    private readonly string _kind;
    private PooledVirtualHost _broker = null!;
    private IServiceCollection _registrations = null!;
    private FirstState? _first;

    private LentHost(string name, string kind) => (_name, _kind) = (name, kind);

    public ServiceHost Service { get; private set; } = null!;

    /// <summary>The test's settings and the addresses of the servers.</summary>
    public Dictionary<string, string?> Settings { get; } = [];

    private NpgsqlDataSource Database => Service.Services.GetRequiredService<NpgsqlDataSource>();

    /// <summary>Takes an idle host with these settings, or else starts one.</summary>
    public static async Task<LentHost> BorrowAsync(
        string name, TimeProvider clock, Dictionary<string, string?> settings)
    {
        var kind = name + string.Concat(settings.Select(one => _perTest.Contains(one.Key) ? one.Key : $"{one}"));
        var idle = TakeIdle(one => one._kind == kind);
        var host = idle ?? new LentHost(name, kind);
        host._clock.Current = clock;
        foreach (var (key, value) in settings)
        {
            host.Settings[key] = value;
        }

        await (idle is null ? host.StartAsync() : host.ResetAsync());
        return host;
    }

    /// <summary>Stops the hosts that have been idle longest.</summary>
    public static async Task StopIdleAsync(int keep)
    {
        while (TakeIdle(_ => _idle.Count > keep) is { } oldest)
        {
            await oldest.StopAsync();
        }
    }

    /// <summary>Starts a further replica, which the test must stop.</summary>
    public async Task<ServiceHost> StartReplicaAsync()
    {
        // Between tests the jobs are stopped without their host, which would take that for their failure.
        var replica = await HostedSystem.StartServiceAsync(_name, Settings, prepare: services => _registrations =
            services.AddSingleton<TimeProvider>(_clock).Configure<HostOptions>(
                host => host.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore));
        _replicas.Add(replica);
        return replica;
    }

    /// <summary>Waits until all running replicas are quiet.</summary>
    public Task SettleAsync() => Quiet.SettleAsync(_replicas.FindAll(replica => replica.IsRunning));

    /// <summary>Makes the host stop when it is returned.</summary>
    public void Retire() => _first = null;

    public async Task RestartAsync(Action meanwhile)
    {
        Retire();
        await Service.DisposeAsync();
        meanwhile();
        Service = await StartReplicaAsync();
    }

    public async Task ReturnAsync()
    {
        if (!await TryPauseAsync())
        {
            await StopAsync();
            return;
        }

        lock (_idle)
        {
            _idle.Add(this);
        }

        await StopIdleAsync(keep: MaxIdle);
    }

    private static LentHost? TakeIdle(Predicate<LentHost> fits)
    {
        lock (_idle)
        {
            return _idle.Find(fits) is { } host && _idle.Remove(host) ? host : null;
        }
    }

    private async Task StartAsync()
    {
        var ownsServers = !Settings.Keys.Any(key => key.StartsWith("ConnectionStrings:", StringComparison.Ordinal));
        await _backends.InitializeAsync();
        _broker = await _backends.BorrowVirtualHostAsync(_name);
        Settings.TryAdd("ConnectionStrings:RabbitMq", $"{_broker.Address}");
        Settings[Postgres] =
            Settings.GetValueOrDefault(Postgres) ?? (await _backends.CreateDatabaseAsync(_name)).ConnectionString;
        Settings[Redis] = Settings.GetValueOrDefault(Redis) ?? await _backends.CreateRedisDatabaseAsync();
        var rows = ownsServers ? await ServiceTables.DumpAsync(Settings[Postgres]!) : null;
        Service = await StartReplicaAsync();
        _first = rows is null ? null : new(rows, await DescribeShapeAsync(), new(Service.Services, _registrations));
    }

    private async Task<bool> TryPauseAsync()
    {
        if (_first is null)
        {
            return false;
        }

        using var deliveries = new Deliveries([Service]);
        await _first.Memory.StopJobsAsync();
        return await Quiet.DescribeWorkAsync([Service]) is ""
            && await DescribeShapeAsync() == _first.Shape
            && deliveries.Count == 0;
    }

    private async Task ResetAsync()
    {
        await ServiceTables.RestoreAsync(Database, _first!.Rows);
        if (Service.Services.GetService<IConnectionMultiplexer>() is { } redis)
        {
            await redis.GetDatabase().ScriptEvaluateAsync("redis.call('FLUSHDB')");
        }

        foreach (var key in _perTest.Where(Settings.ContainsKey))
        {
            Service.Services.GetRequiredService<IConfiguration>()[key] = Settings[key];
        }

        Service.Log.Clear();
        await _first.Memory.RenewAsync();
    }

    private async Task<string> DescribeShapeAsync()
    {
        var queues = Service.Services.GetRequiredService<IBusControl>().CheckHealth().Endpoints.Keys.Order();
        var addresses = Service.Services.GetRequiredService<IConfiguration>().GetSection("Services").AsEnumerable();
        return string.Concat(queues) + string.Concat(addresses.Where(one => !_perTest.Contains(one.Key)))
            + JsonSerializer.Serialize(Service.Services.GetRequiredService<Shop>().Description)
            + await ServiceTables.DescribeAsync(Database);
    }

    private async Task StopAsync()
    {
        await Service.DisposeAsync();
        _broker.Dispose();
        await _backends.DisposeAsync();
    }

    private sealed record FirstState(string Rows, string Shape, ServiceMemory Memory);

    private sealed class ReplaceableClock : TimeProvider
    {
        public TimeProvider Current { get; set; } = System;

        public override long TimestampFrequency => Current.TimestampFrequency;

        public override DateTimeOffset GetUtcNow() => Current.GetUtcNow();
    }
}

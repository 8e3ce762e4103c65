using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Lab.Bench.Faults;

/// <summary>A complete private system that a run may break without affecting any other.</summary>
internal sealed class TrialSystem : IDisposable
{
    private const string InboxSwitch = "ECOM_TEST_INBOX_OFF";
    private readonly EcomSystem _system;
    private readonly IReadOnlyDictionary<string, string> _keys;

    private TrialSystem(InstanceDirectory instance, EcomSystem system)
    {
        Instance = instance;
        _system = system;
        _keys = instance.Load<Dictionary<string, string>>("secrets/keys.json")
            ?? throw new SetupException($"{instance.Root} has no keys.");
        Client = new SystemClient(instance);
    }

    public InstanceDirectory Instance { get; }

    /// <summary>A client with the administrator key.</summary>
    public SystemClient Client { get; }

    public string Broker => new RabbitMqServer(Instance, management: false).Address.AbsoluteUri;

    /// <summary>Key of the client that sends the load.</summary>
    public string SenderKey => _keys["simulator"];

    public string AdminKey => _keys["admin"];

    /// <summary>Where the load is sent.</summary>
    public IngestionTarget Target => new(Client.Address("ingestion"), SenderKey);

    /// <summary>Creates an HTTP client with another API key.</summary>
    /// <param name="name">The client name of the key.</param>
    public HttpClient ConnectAs(string name)
    {
        var http = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        http.DefaultRequestHeaders.Add("X-Api-Key", _keys[name]);
        return http;
    }

    /// <summary>Deletes the system of an earlier run, unless it is resumed, and starts everything.</summary>
    public static async Task<TrialSystem> StartAsync(
        FaultOptions options, Action<string> report, CancellationToken cancellation)
    {
        if (!options.Resume)
        {
            await EcomSystem.RemoveAsync(options.Folder, cancellation);
        }

        if (!options.Built)
        {
            var main = new InstanceDirectory(Repository.MainInstance);
            await SourceStamp.BuildServicesAsync(main, report, cancellation);
        }

        var instance = new InstanceDirectory(options.Folder);
        var system = new EcomSystem(instance);
        var variables = new Dictionary<string, string>(options.Variables);
        if (options.InboxOff)
        {
            variables[InboxSwitch] = "1";
        }

        await system.UpAsync(With(variables), report, cancellation);
        var trial = new TrialSystem(instance, system);
        if (options.Replicas > 1)
        {
            await trial.AddReplicasAsync(options.Replicas, cancellation);
        }

        return trial;
    }

    /// <summary>Restarts all services with these variables instead of their previous ones.</summary>
    public Task RestartWithAsync(IReadOnlyDictionary<string, string> variables, CancellationToken cancellation) =>
        _system.UpAsync(With(variables), _ => { }, cancellation);

    /// <summary>Copies the logs next to the folder, replacing those of an earlier run.</summary>
    public void KeepLogs()
    {
        var kept = Instance.Root + "-logs";
        if (Directory.Exists(kept))
        {
            Directory.Delete(kept, recursive: true);
        }

        Directory.CreateDirectory(kept);
        foreach (var log in Directory.GetFiles(Instance.Logs))
        {
            File.Copy(log, Path.Combine(kept, Path.GetFileName(log)));
        }
    }

    /// <summary>Kills a server or service and all its processes, as in a crash.</summary>
    public Task KillAsync(string name, CancellationToken cancellation) =>
        Instance.Processes.StopAsync(name, InstanceProcesses.Kill, TimeSpan.Zero, cancellation);

    /// <summary>Restarts a killed server or service as ./ecom up does.</summary>
    public Task RestartAsync(string name, CancellationToken cancellation) =>
        _system.RestartAsync(name, cancellation);

    /// <summary>Deletes the Redis data on disk. Redis must be stopped.</summary>
    public void DeleteRedisData()
    {
        var folder = Path.Combine(Instance.Root, RedisServer.Name);
        foreach (var path in Directory.GetFileSystemEntries(folder)
            .Where(path => !path.EndsWith(".conf", StringComparison.Ordinal)))
        {
            if (Directory.Exists(path))
            {
                Directory.Delete(path, recursive: true);
            }
            else
            {
                File.Delete(path);
            }
        }
    }

    /// <summary>Opens an administrator connection, so that the oracle can read data that no API exposes.</summary>
    public async Task<NpgsqlConnection> OpenDatabaseAsync(CancellationToken cancellation)
    {
        var settings = new NpgsqlConnectionStringBuilder(
            new PostgresServer(Instance, durable: true).ConnectionString)
        {
            Database = EcomSystem.Database,
            Pooling = false,
        };
        var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellation);
        return connection;
    }

    /// <summary>Sends a GET request and retries until it succeeds.</summary>
    /// <exception cref="SetupException">It did not succeed within a minute.</exception>
    public async Task<JsonNode> GetAsync(string service, string path, CancellationToken cancellation)
    {
        for (var attempt = 0; attempt < 120; attempt++)
        {
            if (await Client.TryGetAsync(service, path, cancellation) is { } response)
            {
                return response;
            }

            await Task.Delay(500, cancellation);
        }

        throw new SetupException($"{service} does not respond to {path}.\n{Instance.LogTail(service)}");
    }

    /// <summary>Reads the log from a cursor to its end.</summary>
    /// <returns>The cursor of its end.</returns>
    public async Task<string> ReadLogAsync(string? after, Action<JsonArray> take, CancellationToken cancellation)
    {
        while (true)
        {
            var path = $"/v1/log?limit=5000{(after is null ? "" : $"&cursor={Uri.EscapeDataString(after)}")}";
            var page = await GetAsync("ingestion", path, cancellation);
            take(page["messages"]!.AsArray());
            after = page["next"]!.GetValue<string>();
            if (page["caughtUp"]!.GetValue<bool>())
            {
                return after;
            }
        }
    }

    public void Dispose() => Client.Dispose();

    private async Task AddReplicasAsync(int replicas, CancellationToken cancellation)
    {
        await using (var connection = await OpenDatabaseAsync(cancellation))
        {
            await using var command = new NpgsqlCommand("alter system set max_connections = 400", connection);
            await command.ExecuteNonQueryAsync(cancellation);
        }

        await KillAsync(PostgresServer.Name, cancellation);
        await RestartAsync(PostgresServer.Name, cancellation);
        await Task.WhenAll(
            from service in ServiceDefinition.All
            from number in Enumerable.Range(2, replicas - 1)
            select StartReplicaAsync(service, $"{service.Name}-{number}", cancellation));
    }

    private async Task StartReplicaAsync(ServiceDefinition service, string name, CancellationToken cancellation)
    {
        var address = $"http://127.0.0.1:{await Instance.Ports.AssignAsync(name, cancellation)}";
        var programs = ServicePrograms.Copy(Instance, service);
        Instance.Processes.Start(new DetachedStart
        {
            Name = name,
            Command = ["dotnet", Path.Combine(programs, service.Assembly + ".dll")],
            LogPath = Instance.GetLogPath(name),
            WorkingDirectory = programs,
            Environment = new Dictionary<string, string>(_system.GetEnvironment(service))
            {
                ["ASPNETCORE_URLS"] = address,
            },
            InheritsEnvironment = true,
        });
        await new ServiceProcesses(Instance).WaitUntilReadyAsync(service with { Name = name }, cancellation);
    }

    private static UpOptions With(IReadOnlyDictionary<string, string> variables) =>
        new() { Built = true, OwnServers = true, Variables = variables };
}

using System.Collections;
using System.Globalization;
using System.Net.Sockets;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Setup;

namespace Ecom.Cli.Services;

/// <summary>Starts, stops and inspects the servers and services of an instance.</summary>
internal sealed class EcomSystem(InstanceDirectory instance)
{
    /// <summary>The database of an instance that has its own PostgreSQL.</summary>
    public const string Database = DatabaseName.Default;

    private static readonly TimeSpan _connectTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _keyFileReload = TimeSpan.FromSeconds(3);

    private readonly PrivateInfrastructure _infrastructure = new(instance, forTests: false);
    private readonly DockerInfrastructure _containers = new(instance);
    private readonly ServiceProcesses _services = new(instance);
    private Func<ServiceDefinition, IReadOnlyDictionary<string, string>>? _environment;
    private bool _docker;

    /// <summary>The external servers that <see cref="Choose"/> has selected.</summary>
    public GivenAddresses Given { get; private set; } = new();

    public static EcomSystem FromCheckout() => new(new InstanceDirectory(Repository.MainInstance));

    /// <summary>Prevents other commands from starting or stopping the system.</summary>
    public Task<IDisposable> LockAsync(Action<string> report, CancellationToken cancellation) =>
        instance.LockAsync("system", report, cancellation);

    /// <summary>Starts everything that is not running and waits until it is ready.</summary>
    /// <exception cref="SetupException">Something cannot be started. The message suggests a remedy.</exception>
    public async Task UpAsync(UpOptions options, Action<string> report, CancellationToken cancellation)
    {
        using var systemLock = await LockAsync(report, cancellation);
        UnfinishedRestore.RequireNone(instance);
        SavedSettings.Convert(instance, report);
        await StartAllAsync(options, report, cancellation);

        // Only the running console knows whether a key that the command needs has ended.
        var before = ApiKeyFile.Read(instance);
        if (!ApiKeyFile.Ensure(instance, report, await StoredKeys.ReadAsync(instance, cancellation))
            .SequenceEqual(before))
        {
            await Task.Delay(_keyFileReload, cancellation);
            await StartAllAsync(options with { Built = true }, report, cancellation);
        }

        // The other instances are temporary ones of tests and benchmarks.
        if (instance.Root == Repository.MainInstance)
        {
            await BackupProcess.StartAsync(instance, report, cancellation);
        }
    }

    private async Task StartAllAsync(UpOptions options, Action<string> report, CancellationToken cancellation)
    {
        var servers = Choose(options);
        var backups = BackupSettings.ForInstance(instance);
        var building = options.Built
            ? Task.CompletedTask
            : SourceStamp.BuildServicesAsync(instance, report, cancellation);
        var addresses = await StartAsync(report, cancellation);
        if (await FindOwnRedisAsync(_docker, cancellation) is { } redis
            && !await new RedisShutdownMarkers(redis).TryOpenAsync())
        {
            report("redis cannot write: its data is rebuilt");
        }

        await building;
        var settings = new GivenSettings(instance, GetVariables(options, backups), KnownSettings.FromPrograms);
        var postgres = await CreateDatabaseAsync(addresses, report, cancellation);
        var keys = ApiKeyFile.Ensure(instance, report);
        var environment = new ServiceEnvironment(instance, addresses, postgres, keys, sampleRatio: null);
        servers.Save();
        await _services.AssignPortsAsync(cancellation);
        var given = ServiceDefinition.All.ToDictionary(service => service.Name, settings.GetSettings);
        var environments = ServiceDefinition.All.ToDictionary(
            service => service.Name,
            service => environment.Build(service, given[service.Name]).Concat(options.Variables).ToDictionary());
        _environment = service => environments[service.Name];
        settings.Save();
        if (settings.Kept.Count > 0)
        {
            report($"kept from an earlier start: {string.Join(", ", settings.Kept)} (see ./ecom settings)");
        }

        LogRotation.Start(instance);
        await Task.WhenAll(ServiceDefinition.All.Select(async service =>
        {
            if (await _services.StartAsync(service, _environment(service), cancellation) is { } done)
            {
                report($"{service.Name} {done}");
            }
        }));
        await Task.WhenAll(ServiceDefinition.All.Select(async service =>
        {
            await _services.WaitUntilReadyAsync(service, cancellation);
            report($"{service.Name} is ready at {ServiceEnvironment.GetAddress(instance, service)}");
        }));
        ServicePrograms.RemoveOld(instance);
    }

    /// <summary>Starts only the servers, if they are not running.</summary>
    /// <exception cref="SetupException">
    /// A server cannot be started, or the requested servers differ from those used before.
    /// </exception>
    public async Task<InfrastructureAddresses> StartServersAsync(
        UpOptions options, Action<string> report, CancellationToken cancellation)
    {
        using var systemLock = await LockAsync(report, cancellation);
        Choose(options);
        return await StartAsync(report, cancellation);
    }

    /// <summary>
    /// Restarts a stopped server or service as <see cref="UpAsync"/> started it. For a server, waits until it responds.
    /// </summary>
    public async Task RestartAsync(string name, CancellationToken cancellation)
    {
        if (PrivateInfrastructure.Processes.Contains(name))
        {
            await _infrastructure.StartAsync(Given, _ => { }, cancellation);
            return;
        }

        var service = ServiceDefinition.All.Single(known => known.Name == name);
        await _services.StartAsync(service, GetEnvironment(service), cancellation);
    }

    /// <summary>Returns the variables with which <see cref="UpAsync"/> started a service.</summary>
    public IReadOnlyDictionary<string, string> GetEnvironment(ServiceDefinition service) =>
        _environment?.Invoke(service) ?? throw new InvalidOperationException("The system was not brought up.");

    /// <summary>Stops services, then servers. Nothing of the instance is left running.</summary>
    public async Task DownAsync(bool purge, Action<string> report, CancellationToken cancellation)
    {
        using var systemLock = await LockAsync(report, cancellation);
        SavedSettings.Convert(instance, report);
        var redis = await FindOwnRedisAsync(ServerChoice.HadContainers(instance), cancellation);
        var names = instance.Processes.All()
            .Select(process => process.Name)
            .Except(PrivateInfrastructure.Processes)
            .Distinct()
            .ToArray();
        await Task.WhenAll(names.Select(async name =>
        {
            await _services.StopAsync(name, cancellation);
            if (name != LogRotation.Name)
            {
                report($"{name} stopped");
            }
        }));
        if (redis is not null && !await new RedisShutdownMarkers(redis).TryCloseAsync())
        {
            report("redis cannot write: its data is rebuilt at the next start");
        }

        await _infrastructure.StopAsync(report, cancellation);
        await _containers.StopAsync(purge, cancellation);
        report("servers stopped");
        if (purge)
        {
            var backups = SavedSettings.Load(instance).GetValueOrDefault(BackupSettings.FolderName)
                ?? BackupSettings.GetDefaultFolder(instance);
            _infrastructure.Purge();
            instance.Purge();
            UnfinishedRestore.End(instance);
            report(Directory.Exists(backups) ? $"data deleted, but its backups stay in {backups}" : "data deleted");
        }
    }

    /// <summary>Stops all processes of the instance in a folder and deletes the folder.</summary>
    public static async Task RemoveAsync(string folder, CancellationToken cancellation)
    {
        if (Directory.Exists(folder))
        {
            // Stop PostgreSQL cleanly, because killing it would leak shared memory.
            var instance = new InstanceDirectory(folder);
            await instance.Processes.KillAllAsync(except: PostgresServer.Name, cancellation);
            var servers = new PrivateInfrastructure(instance, forTests: false);
            await servers.StopAsync(_ => { }, cancellation);
            servers.Purge();
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Returns the administrator connection of the PostgreSQL server that the system last used.</summary>
    /// <returns>Npgsql connection string.</returns>
    /// <exception cref="SetupException">The system has never run, or different servers are requested.</exception>
    public string FindPostgres()
    {
        var given = GivenAddresses.FromEnvironment(SavedSettings.ReadVariables(instance));
        new ServerChoice(instance, given, ServerChoice.HadContainers(instance)).Check();
        if (given.Postgres is null && !instance.Assigned.ContainsKey(PostgresServer.Name))
        {
            throw new SetupException("No system has been started here. Run ./ecom up.");
        }

        return given.Postgres ?? new PostgresServer(instance, durable: true).ConnectionString;
    }

    public async Task<IReadOnlyList<ProcessStatus>> StatusAsync(CancellationToken cancellation)
    {
        var services = await Task.WhenAll(ServiceDefinition.All.Select(async service =>
            instance.Processes.Find(service.Name) is { } process
                ? await ServiceProbe.ReadAsync(instance, service.Name, cancellation) with
                {
                    ProcessId = process.Id,
                    MemoryBytes = InstanceProcesses.MemoryBytes(process.Id),
                }
                : Describe(service.Name, "service", process: null, ready: false)));
        var given = ServerChoice.Given(instance);
        var servers = await Task.WhenAll(PrivateInfrastructure.Processes
            .Where(name => name != RabbitMqServer.PortMapper || instance.Processes.Find(name) is not null)
            .Select(async name =>
            {
                if (given.TryGetValue(name, out var address))
                {
                    return await DescribeAsync(name, address, cancellation);
                }

                // A server in a container has no process here, but listens.
                var listens = instance.Assigned.TryGetValue(name, out var port) && !PortAllocator.IsFree(port);
                return Describe(name, "server", instance.Processes.Find(name), listens);
            }));
        return [.. services, .. servers];
    }

    /// <summary>Selects the servers from the options and the settings without starting them.</summary>
    /// <exception cref="SetupException">The requested servers differ from those used before.</exception>
    public ServerChoice Choose(UpOptions options)
    {
        Given = options.OwnServers
            ? new GivenAddresses()
            : GivenAddresses.FromEnvironment(SavedSettings.ReadVariables(instance));
        _docker = options.Docker || SavedSettings.Load(instance).ContainsKey(SavedSettings.Docker);
        var servers = new ServerChoice(instance, Given, _docker);
        if (!options.ChangeServers)
        {
            servers.Check();
        }

        return servers;
    }

    private Task<InfrastructureAddresses> StartAsync(Action<string> report, CancellationToken cancellation) => _docker
        ? _containers.StartAsync(Given, report, cancellation)
        : _infrastructure.StartAsync(Given, report, cancellation);

    // The options count as variables, so that they are saved too. A later start may be in another folder.
    private static Dictionary<string, string> GetVariables(UpOptions options, BackupSettings backups)
    {
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Where(variable => !options.OwnServers || !SavedSettings.IsForCommand((string)variable.Key))
            .ToDictionary(variable => (string)variable.Key, variable => (string?)variable.Value ?? "");
        variables[SavedSettings.Docker] = options.Docker ? "true" : "";
        if (options.SampleRatio is { } ratio)
        {
            variables["Telemetry__SampleRatio"] = ratio.ToString(CultureInfo.InvariantCulture);
        }

        MakeAbsolute(BackupSettings.FolderName, backups.Folder!);
        MakeAbsolute(BackupSettings.SecretsName, backups.Secrets!);
        return variables;

        void MakeAbsolute(string name, string path) =>
            variables[name] = variables.GetValueOrDefault(name) is null or "" ? "" : path;
    }

    // Returns its connection configuration, or null if it is not running.
    private async Task<string?> FindOwnRedisAsync(bool docker, CancellationToken cancellation) =>
        instance.Processes.Find(RedisServer.Name) is not null
        || (docker && await _containers.HasAsync(RedisServer.Name, cancellation))
            ? new RedisServer(instance, durable: true).Configuration
            : null;

    private static async Task<ProcessStatus> DescribeAsync(
        string name, ServerAddress address, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_connectTimeout);
        var listens = true;
        try
        {
            await address.ConnectAsync(limit.Token);
        }
        catch (Exception error) when (error is SocketException || limit.IsCancellationRequested)
        {
            listens = false;
        }

        return new ProcessStatus
        {
            Name = name,
            Kind = "server",
            Host = address.Host,
            Port = address.Port,
            Ready = listens,
        };
    }

    private ProcessStatus Describe(string name, string kind, InstanceProcess? process, bool ready) => new()
    {
        Name = name,
        Kind = kind,
        ProcessId = process?.Id,
        Port = instance.Assigned.TryGetValue(name, out var port) ? port : null,
        Ready = ready,
        MemoryBytes = process is null ? 0 : InstanceProcesses.MemoryBytesWithChildren(process.Id),
    };

    /// <summary>Creates the database if it is missing, and returns each service's connection string.</summary>
    public async Task<IReadOnlyDictionary<string, string>> CreateDatabaseAsync(
        InfrastructureAddresses addresses, Action<string> report, CancellationToken cancellation)
    {
        var own = InstallationIdentity.FromInstance(instance, addresses.Postgres);
        await DatabaseSetup.RunAsync(
            Given with { Postgres = addresses.Postgres }, own, biPassword: null, report, cancellation);
        return ServiceDefinition.All.Zip(own.Owners).ToDictionary(
            pair => pair.First.Name, pair => pair.Second.GetConnectionString(addresses.Postgres, own.Database));
    }
}

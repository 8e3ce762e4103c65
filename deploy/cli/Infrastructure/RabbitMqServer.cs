using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Cli.Infrastructure;

/// <summary>The private RabbitMQ broker of an instance, with its own Erlang port mapper.</summary>
/// <param name="instance">The owning instance.</param>
/// <param name="management">
/// Whether the management plug-in listens on a loopback port and the user is an administrator.
/// </param>
internal sealed class RabbitMqServer(InstanceDirectory instance, bool management)
{
    public const string Name = "rabbitmq";
    public const string PortMapper = "epmd";
    public const string VirtualHost = "ecom";

    public const string User = "ecom";

    /// <summary>The Erlang argument that limits the write-ahead log from 4.3 on. See rabbitmq.conf.</summary>
    public const string WalLimit = "-rabbit quorum_wal_max_size_bytes 33554432";

    // Each queue reports its statistics every five seconds by default, which is much of what an idle broker costs.
    // A cluster should keep that default, because the same timer repairs the record of a queue's leader.
    private const string RareStatistics = "-rabbit quorum_tick_interval 30000";

    private const string ManagementPort = "rabbitmq-management";
    private const string DistributionPort = "rabbitmq-distribution";

    // The broker loads about a thousand modules one by one and copies the function table each time. Preloading them per
    // application saves a third of its start-up time. Every minute it also boots a second Erlang machine, only to
    // start the port mapper that Ecom supervises anyway. With +V that machine prints its version and ends at once.
    private const string LoadModules = """
        -eval 'os:putenv("ERL_AFLAGS", "+V"),
            [catch code:ensure_modules_loaded([list_to_atom(filename:rootname(File))
            || File <- filelib:wildcard("*.beam", code:lib_dir(App) ++ "/ebin")])
            || App <- [kernel, stdlib, rabbit, rabbit_common, rabbitmq_prelaunch, ra, mnesia, ssl, inets, compiler,
                xmerl, cuttlefish, ranch, sasl, osiris, tools, public_key, observer_cli]]'
        """;

    private static readonly TimeSpan _stopTimeout = TimeSpan.FromSeconds(45);
    private readonly ServerAccount _account = new("rabbitmq");

    public Uri Address => new(
        $"amqp://{User}:{instance.Secret(Name)}@127.0.0.1:{instance.Ports.Get(Name)}/{VirtualHost}");

    public Uri? ManagementAddress => management
        ? new($"http://{User}:{instance.Secret(Name)}@127.0.0.1:{instance.Ports.Get(ManagementPort)}")
        : null;

    public AlertAccount AlertAccount => new(Address.AbsoluteUri, instance.Secret(AlertAccount.SecretName));

    /// <summary>Assigns the ports of a stopped broker, and stops any leftover port mapper.</summary>
    public async Task AssignPortsAsync(CancellationToken cancellation)
    {
        await instance.Processes.StopAsync(
            PortMapper, InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), cancellation);
        foreach (var name in new[] { Name, PortMapper, ManagementPort, DistributionPort })
        {
            _ = await instance.Ports.AssignAsync(name, cancellation);
        }
    }

    public async Task StartAsync(CancellationToken cancellation)
    {
        if (!instance.Processes.IsSupervised(Name))
        {
            await LaunchAsync(cancellation);
        }

        await ServerStart.WaitAsync(instance, Name, IsReadyAsync, cancellation);
    }

    public async Task StopAsync(CancellationToken cancellation)
    {
        await instance.Processes.StopAsync(Name, InstanceProcesses.Terminate, _stopTimeout, cancellation);
        await instance.Processes.StopAsync(
            PortMapper, InstanceProcesses.Terminate, TimeSpan.FromSeconds(5), cancellation);
    }

    /// <summary>Updates the running broker, unless it already accepts the alert account's password.</summary>
    public async Task EnsureAlertAccountAsync(CancellationToken cancellation)
    {
        if (!await AlertAccount.CanConnectAsync(cancellation))
        {
            var folder = await _account.FolderAsync(instance, Name, cancellation);
            var file = Path.Combine(folder, "definitions.json");
            instance.WritePrivate(Path.Combine(Name, "definitions.json"), Definitions());
            await _account.SetOwnerAsync(file, cancellation);
            await ControlAsync(["import_definitions", file], cancellation);
            await ControlAsync(["close_all_user_connections", AlertAccount.User, "new password"], cancellation);
        }
    }

    /// <summary>Runs <c>rabbitmqctl</c> against the running broker.</summary>
    /// <exception cref="SetupException">It returned a non-zero exit code.</exception>
    public async Task ControlAsync(IEnumerable<string> arguments, CancellationToken cancellation)
    {
        var folder = await _account.FolderAsync(instance, Name, cancellation);
        var command = _account.Command([DebianPackages.RabbitMqControl, .. arguments]);
        var start = new ProcessStartInfo(command[0], command.Skip(1)) { WorkingDirectory = folder };
        foreach (var (name, value) in Variables(folder))
        {
            start.Environment[name] = value;
        }

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, cancellation);
        if (result.ExitCode != 0)
        {
            throw new SetupException($"rabbitmqctl returned {result.ExitCode}:\n{result.Output}");
        }
    }

    private async Task LaunchAsync(CancellationToken cancellation)
    {
        var folder = await _account.FolderAsync(instance, Name, cancellation);
        WriteSettings(folder);
        await _account.SetOwnerAsync(folder, cancellation);
        if (!instance.Processes.IsSupervised(PortMapper))
        {
            var port = $"{instance.Ports.Get(PortMapper)}";
            Start(PortMapper, ["epmd", "-address", "127.0.0.1", "-port", port], folder);
        }

        Start(Name, [DebianPackages.RabbitMqProgram], folder);
    }

    private void Start(string name, string[] command, string folder) => instance.Processes.Start(new DetachedStart
    {
        Name = name,
        Command = _account.Command(command),
        LogPath = instance.GetLogPath(name),
        WorkingDirectory = folder,
        AutoRestart = true,
        Environment = new Dictionary<string, string>(Variables(folder))
        {
            ["ERL_AFLAGS"] = LoadModules.ReplaceLineEndings(" "),
        },
    });

    /// <summary>Returns the environment of a broker that keeps its files in a folder.</summary>
    public Dictionary<string, string> Variables(string folder) => new()
    {
        ["HOME"] = folder,
        ["ERL_EPMD_ADDRESS"] = "127.0.0.1",
        ["ERL_EPMD_PORT"] = $"{instance.Ports.Get(PortMapper)}",
        ["RABBITMQ_NODENAME"] = $"ecom-{instance.Hash}@localhost",
        ["RABBITMQ_DIST_PORT"] = $"{instance.Ports.Get(DistributionPort)}",
        // Point to missing files, so that the system-wide settings are ignored.
        ["RABBITMQ_CONF_ENV_FILE"] = Path.Combine(folder, "no-environment"),
        ["RABBITMQ_ADVANCED_CONFIG_FILE"] = Path.Combine(folder, "no-advanced.config"),
        ["RABBITMQ_CONFIG_FILE"] = Path.Combine(folder, "rabbitmq.conf"),
        ["RABBITMQ_ENABLED_PLUGINS_FILE"] = Path.Combine(folder, "enabled_plugins"),
        ["RABBITMQ_MNESIA_BASE"] = Path.Combine(folder, "mnesia"),
        ["RABBITMQ_LOG_BASE"] = Path.Combine(folder, "log"),
        ["RABBITMQ_PID_FILE"] = Path.Combine(folder, "pid"),
        // With these two settings, the start script execs the Erlang VM, which then receives signals directly.
        ["RABBITMQ_ALLOW_INPUT"] = "1",
        ["RABBITMQ_SERVER_START_ARGS"] = "-noinput",
        // Schedulers do not spin or bind to cores, because the machine is shared. With one scheduler per core, messages
        // cost more, since the schedulers keep waking each other.
        ["RABBITMQ_SCHEDULER_BIND_TYPE"] = "u",
        ["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"] = $"+S {Math.Max(1, Environment.ProcessorCount / 2)} "
            + "+sbwt none +sbwtdcpu none +sbwtdio none -kernel inet_dist_use_interface {127,0,0,1} "
            + $"{WalLimit} {RareStatistics}",
    };

    private void WriteSettings(string folder)
    {
        instance.WritePrivate(Path.Combine(Name, ".erlang.cookie"), instance.Secret("erlang-cookie"));
        instance.WritePrivate(Path.Combine(Name, "enabled_plugins"), management ? "[rabbitmq_management].\n" : "[].\n");
        instance.WritePrivate(Path.Combine(Name, "definitions.json"), Definitions());
        instance.WritePrivate(
            Path.Combine(Name, "rabbitmq.conf"),
            $"""
            listeners.tcp.1 = 127.0.0.1:{instance.Ports.Get(Name)}
            load_definitions = {Path.Combine(folder, "definitions.json")}
            log.console = true
            log.console.level = warning
            log.file = false
            vm_memory_high_watermark.relative = 0.25
            disk_free_limit.absolute = 200MB
            collect_statistics_interval = 30000
            {DeploymentFiles.ReadText("rabbitmq.conf")}

            """
            + (management ? ManagementSettings() : ""));
    }

    // Statistics are unused, so they are disabled.
    private string ManagementSettings() => $"""
        management.tcp.ip = 127.0.0.1
        management.tcp.port = {instance.Ports.Get(ManagementPort)}
        management.disable_stats = true
        management_agent.disable_metrics_collector = true

        """;

    // Loaded at every start, so no default user is created and an interrupted first start is harmless.
    private string Definitions() => JsonSerializer.Serialize(new
    {
        users = new[]
        {
            DefineUser(User, instance.Secret(Name), management ? "administrator" : ""),
            DefineUser(AlertAccount.User, AlertAccount.Password, tags: ""),
        },
        vhosts = new[] { new { name = VirtualHost } },
        permissions = new[]
        {
            new { user = User, vhost = VirtualHost, configure = ".*", write = ".*", read = ".*" },
            AlertAccount.Permissions,
        },
    });

    private static object DefineUser(string name, string password, string tags) => new
    {
        name,
        password_hash = PasswordHash(password),
        hashing_algorithm = "rabbit_password_hashing_sha256",
        tags,
    };

    private static string PasswordHash(string password)
    {
        var salt = RandomNumberGenerator.GetBytes(4);
        return Convert.ToBase64String([.. salt, .. SHA256.HashData([.. salt, .. Encoding.UTF8.GetBytes(password)])]);
    }

    /// <summary>Returns whether the broker accepts connections.</summary>
    public async Task<bool> IsReadyAsync(CancellationToken cancellation)
    {
        try
        {
            var factory = new ConnectionFactory { Uri = Address, AutomaticRecoveryEnabled = false };
            await using var connection = await factory.CreateConnectionAsync(cancellation);
            return ManagementAddress is not { } address || await ServesAsync(address, cancellation);
        }
        catch (BrokerUnreachableException)
        {
            return false;
        }
    }

    private static async Task<bool> ServesAsync(Uri address, CancellationToken cancellation)
    {
        try
        {
            using var client = new HttpClient();
            var page = new UriBuilder(address) { UserName = "", Password = "" }.Uri;
            using var response = await client.GetAsync(page, cancellation);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}

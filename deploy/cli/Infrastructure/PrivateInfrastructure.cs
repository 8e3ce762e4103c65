namespace Ecom.Cli.Infrastructure;

/// <summary>The addresses of the three servers, with administrator credentials.</summary>
internal sealed record InfrastructureAddresses
{
    /// <summary>Npgsql connection string of a role that may create databases and roles.</summary>
    public required string Postgres { get; init; }

    /// <summary>StackExchange.Redis configuration.</summary>
    public required string Redis { get; init; }

    /// <summary><c>amqp://user:password@host:port/vhost</c> for each node, separated by commas.</summary>
    public required string RabbitMq { get; init; }

    /// <summary>The broker's management interface, with user and password; null where it is off.</summary>
    public Uri? RabbitMqManagement { get; init; }
}

/// <summary>PostgreSQL, Redis and RabbitMQ from the distribution's packages, private to one folder.</summary>
/// <param name="instance">Holds data, logs, secrets and ports.</param>
/// <param name="forTests">
/// Whether to favour speed over durability, with many Redis databases and the broker's management plug-in.
/// </param>
internal sealed class PrivateInfrastructure(InstanceDirectory instance, bool forTests)
{
    public static readonly IReadOnlyList<string> Processes =
        [PostgresServer.Name, RedisServer.Name, RabbitMqServer.Name, RabbitMqServer.PortMapper];

    private const string LockName = "infrastructure";

    private readonly PostgresServer _postgres = new(instance, durable: !forTests);
    private readonly RedisServer _redis = new(instance, durable: !forTests);
    private readonly RabbitMqServer _rabbitMq = new(instance, management: forTests);

    /// <summary>
    /// Starts the servers that are not running and waits until all respond. Installs packages if permitted.
    /// </summary>
    /// <param name="given">External servers, for which no private server is started.</param>
    /// <param name="report">Called with each step.</param>
    /// <param name="cancellation">Stops waiting. Servers that have started keep running.</param>
    /// <exception cref="SetupException">
    /// A package is missing or a server does not start. The message suggests a remedy.
    /// </exception>
    public async Task<InfrastructureAddresses> StartAsync(
        GivenAddresses given, Action<string> report, CancellationToken cancellation)
    {
        var wanted = given.Absent;
        await DebianPackages.EnsureAsync(wanted, report, cancellation);
        using var instanceLock = await instance.LockAsync(LockName, report, cancellation);

        // Restart a server that is waiting for its next restart or has no supervisor.
        await Task.WhenAll(wanted
            .Where(server => instance.Processes.Find(server) is null || !instance.Processes.IsSupervised(server))
            .Select(server => StopAsync(server, cancellation)));
        await AssignPortsAsync(wanted, cancellation);
        await Task.WhenAll(wanted.Select(StartAsync));
        return new InfrastructureAddresses
        {
            Postgres = given.Postgres ?? _postgres.ConnectionString,
            Redis = given.Redis ?? _redis.Configuration,
            RabbitMq = given.RabbitMq ?? _rabbitMq.Address.AbsoluteUri,
            RabbitMqManagement = given.RabbitMq is null ? _rabbitMq.ManagementAddress : null,
        };

        async Task StartAsync(string server)
        {
            // Test data is kept in memory, so losing it needs no warning.
            if (!forTests && ServerAccount.GetWarning(instance, server) is { } warning)
            {
                report(warning);
            }

            await (server switch
            {
                PostgresServer.Name => _postgres.StartAsync(cancellation),
                RedisServer.Name => _redis.StartAsync(cancellation),
                _ => _rabbitMq.StartAsync(cancellation),
            });
            report($"{server} is ready on port {instance.Ports.Get(server)}");
        }
    }

    public async Task StopAsync(Action<string> report, CancellationToken cancellation)
    {
        using var instanceLock = await instance.LockAsync(LockName, report, cancellation);
        await Task.WhenAll(
            _postgres.StopAsync(cancellation), _redis.StopAsync(cancellation), _rabbitMq.StopAsync(cancellation));
    }

    /// <summary>Deletes all data. The servers must be stopped.</summary>
    public void Purge()
    {
        foreach (var server in new[] { PostgresServer.Name, RedisServer.Name, RabbitMqServer.Name })
        {
            ServerAccount.Purge(instance, server);
        }
    }

    private Task StopAsync(string server, CancellationToken cancellation) => server switch
    {
        PostgresServer.Name => _postgres.StopAsync(cancellation),
        RedisServer.Name => _redis.StopAsync(cancellation),
        _ => _rabbitMq.StopAsync(cancellation),
    };

    // A port can change only while its server is down.
    private async Task AssignPortsAsync(IEnumerable<string> wanted, CancellationToken cancellation)
    {
        foreach (var server in wanted.Where(server => !instance.Processes.IsSupervised(server)))
        {
            if (server == RabbitMqServer.Name)
            {
                await _rabbitMq.AssignPortsAsync(cancellation);
            }
            else
            {
                _ = await instance.Ports.AssignAsync(server, cancellation);
            }
        }

        instance.SaveState();
    }
}

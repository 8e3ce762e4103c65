namespace Ecom.Cli.Infrastructure;

/// <summary>How one of the servers runs as a container.</summary>
internal sealed record ServerContainer
{
    public required string Server { get; init; }

    public required string Image { get; init; }

    /// <summary>The image for a volume that does not name its own; null if the current one opens any.</summary>
    public string? EarlierImage { get; init; }

    public required int Port { get; init; }

    public required string DataPath { get; init; }

    public required Dictionary<string, string> Environment { get; init; }

    public required IReadOnlyList<string> Arguments { get; init; }

    public required Func<CancellationToken, Task<bool>> IsReady { get; init; }

    public static ServerContainer Create(InstanceDirectory instance, PostgresServer server) => new()
    {
        Server = PostgresServer.Name,

        // Backups use the host's pg_dump, which is version 15 on Debian 12.
        Image = "postgres:15",
        Port = 5432,
        DataPath = "/var/lib/postgresql/data",
        Environment = new()
        {
            ["POSTGRES_PASSWORD"] = instance.Secret(PostgresServer.Name),
            ["POSTGRES_INITDB_ARGS"] = "--locale=C.UTF-8 --lc-collate=C",
        },
        Arguments =
        [
            .. DeploymentFiles.ReadSettings("postgresql.conf")
                .SelectMany(setting => new[] { "-c", $"{setting.Key}={setting.Value}" }),
        ],
        IsReady = server.IsReadyAsync,
    };

    public static ServerContainer Create(InstanceDirectory instance, RedisServer server) => new()
    {
        Server = RedisServer.Name,
        Image = "redis:8.2",
        Port = 6379,
        DataPath = "/data",
        Environment = new() { ["REDISCLI_AUTH"] = instance.Secret(RedisServer.Name) },
        Arguments =
        [
            "sh", "-c", DeploymentFiles.ReadText("redis.sh"), "sh", "docker-entrypoint.sh", "redis-server",
            .. DeploymentFiles.ReadSettings("redis.conf", ' ')
                .SelectMany(setting => new[] { $"--{setting.Key}", setting.Value }),
        ],
        IsReady = _ => server.IsReadyAsync(),
    };

    public static ServerContainer Create(InstanceDirectory instance, RabbitMqServer server) => new()
    {
        Server = RabbitMqServer.Name,
        Image = "rabbitmq:4.3-management",

        // 4.2 is the last series that opens the data of 3.13, which earlier versions ran.
        EarlierImage = "rabbitmq:4.2-management",
        Port = 5672,
        DataPath = "/var/lib/rabbitmq",
        Environment = new()
        {
            ["DEFINITIONS"] = BrokerDefinitions.Create(
                instance.Secret(RabbitMqServer.Name), instance.Secret(AlertAccount.SecretName)),
            ["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"] = RabbitMqServer.WalLimit,
        },

        // RabbitMQ takes these settings only from a file. The image leaves the limit of open files as low as it is.
        Arguments =
        [
            "sh", "-c",
            "ulimit -Sn 65536 2>/dev/null || ulimit -Sn \"$(ulimit -Hn)\"; "
            + "echo \"$0\" >/etc/rabbitmq/conf.d/20-ecom.conf && printenv DEFINITIONS >/etc/rabbitmq/ecom.json"
            + " && exec docker-entrypoint.sh rabbitmq-server",
            DeploymentFiles.ReadText("rabbitmq.conf") + BrokerDefinitions.GetSettings("/etc/rabbitmq/ecom.json"),
        ],
        IsReady = server.IsReadyAsync,
    };
}

namespace Ecom.Cli.Infrastructure;

/// <summary>How one of the servers runs as a container.</summary>
internal sealed record ServerContainer
{
    public required string Server { get; init; }

    public required string Image { get; init; }

    public required int Port { get; init; }

    public required string DataPath { get; init; }

    public required Dictionary<string, string> Environment { get; init; }

    public required IReadOnlyList<string> Arguments { get; init; }

    public required Func<CancellationToken, Task<bool>> Answers { get; init; }

    public static ServerContainer Of(InstanceDirectory instance, PostgresServer server) => new()
    {
        Server = PostgresServer.Name,
        Image = "postgres:15",
        Port = 5432,
        DataPath = "/var/lib/postgresql/data",
        Environment = new() { ["POSTGRES_PASSWORD"] = instance.Secret(PostgresServer.Name) },
        Arguments =
        [
            "-c", "shared_buffers=256MB", "-c", "max_connections=120", "-c", "max_locks_per_transaction=512",
        ],
        Answers = server.AnswersAsync,
    };

    public static ServerContainer Of(InstanceDirectory instance, RedisServer server) => new()
    {
        Server = RedisServer.Name,
        Image = "redis:7",
        Port = 6379,
        DataPath = "/data",
        Environment = new() { ["REDISCLI_AUTH"] = instance.Secret(RedisServer.Name) },
        Arguments = ["sh", "-c", ReadRedisScript(), "sh", "docker-entrypoint.sh", "redis-server"],
        Answers = _ => server.AnswersAsync(),
    };

    public static ServerContainer Of(InstanceDirectory instance, RabbitMqServer server) => new()
    {
        Server = RabbitMqServer.Name,
        Image = "rabbitmq:3.13-management",
        Port = 5672,
        DataPath = "/var/lib/rabbitmq",
        Environment = new()
        {
            ["RABBITMQ_DEFAULT_USER"] = RabbitMqServer.User,
            ["RABBITMQ_DEFAULT_PASS"] = instance.Secret(RabbitMqServer.Name),
            ["RABBITMQ_DEFAULT_VHOST"] = RabbitMqServer.VirtualHost,
        },

        // Only a file can set it.
        Arguments =
        [
            "sh", "-c",
            $"echo 'raft.wal_max_size_bytes = {RabbitMqServer.LogBytes}' >/etc/rabbitmq/conf.d/20-ecom.conf"
                + " && exec docker-entrypoint.sh rabbitmq-server",
        ],
        Answers = server.AnswersAsync,
    };

    private static string ReadRedisScript()
    {
        using var script = new StreamReader(typeof(ServerContainer).Assembly.GetManifestResourceStream("redis.sh")!);
        return script.ReadToEnd();
    }
}

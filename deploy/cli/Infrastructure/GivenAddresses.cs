namespace Ecom.Cli.Infrastructure;

/// <summary>The addresses of external servers, which are used instead of private ones.</summary>
internal sealed record GivenAddresses
{
    /// <summary>Npgsql connection string of a role that may create databases and roles.</summary>
    public string? Postgres { get; init; }

    /// <summary>StackExchange.Redis configuration; every service uses the same database.</summary>
    public string? Redis { get; init; }

    /// <summary><c>amqp://user:password@host:port/vhost</c> for each node, with all permissions there.</summary>
    public string? RabbitMq { get; init; }

    /// <summary>The names of the servers without an address.</summary>
    public IReadOnlyList<string> Absent =>
        new (string Name, object? Address)[]
        {
            (PostgresServer.Name, Postgres), (RedisServer.Name, Redis), (RabbitMqServer.Name, RabbitMq),
        }
        .Where(server => server.Address is null)
        .Select(server => server.Name)
        .ToArray();

    /// <summary>From <c>ECOM_POSTGRES</c>, <c>ECOM_REDIS</c> and <c>ECOM_RABBITMQ</c>.</summary>
    /// <exception cref="SetupException">A value has an invalid format.</exception>
    public static GivenAddresses FromEnvironment(Func<string, string?> read)
    {
        return new GivenAddresses
        {
            Postgres = Read(
                "ECOM_POSTGRES",
                text => PostgresAddress.Parse(text) is { Host.Length: > 0 } settings ? settings.ConnectionString : null,
                "Host=…;Port=5432;Username=…;Password=…, of a role that may create databases and roles"),
            Redis = Read(
                "ECOM_REDIS",
                text => RedisAddress.Parse(text).EndPoints.Count > 0 && !IsUrl(text) ? text : null,
                "host:6379,password=…, with the options of StackExchange.Redis"),
            RabbitMq = Read(
                "ECOM_RABBITMQ",
                text => string.Join(',', BrokerAddress.Parse(text).Nodes.Select(node => node.AbsoluteUri)),
                "amqp://user:password@host:5672/vhost, or list several such URLs that differ only in host and port"),
        };

        string? Read(string name, Func<string, string?> normalize, string form)
        {
            try
            {
                return read(name) is { Length: > 0 } text ? normalize(text) ?? throw new FormatException() : null;
            }
            catch (Exception error) when (error is ArgumentException or FormatException)
            {
                // The library's message can quote a part of the password.
                throw new SetupException($"{name} must have the form {form}.");
            }
        }
    }

    private static bool IsUrl(string text) => text.Split('=')[0].Contains("://", StringComparison.Ordinal);
}

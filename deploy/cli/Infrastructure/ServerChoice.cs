using Npgsql;
using StackExchange.Redis;

namespace Ecom.Cli.Infrastructure;

/// <summary>Which servers an instance runs on. On any others its shop would be empty, without a warning.</summary>
/// <remarks>Only addresses are kept, without users and passwords.</remarks>
internal sealed class ServerChoice(InstanceDirectory instance, GivenAddresses given, bool docker)
{
    private const string File = "servers.json";
    private const string AddressFile = "addresses.json";
    private const string Own = "a server of its own";
    private const string Container = "a container (--docker)";

    private SortedDictionary<string, string> Wanted => new(StringComparer.Ordinal)
    {
        [PostgresServer.Name] = given.Postgres is { } postgres
            ? AddressOf(new NpgsqlConnectionStringBuilder(postgres))
            : Else,
        [RedisServer.Name] = given.Redis is { } redis ? AddressOf(ConfigurationOptions.Parse(redis)) : Else,
        [RabbitMqServer.Name] = given.RabbitMq is { } broker
            ? $"{broker.Host}:{broker.Port}{broker.AbsolutePath} (ECOM_RABBITMQ)"
            : Else,
    };

    private string Else => docker ? Container : Own;

    /// <summary>Addresses of the servers that were given, by name; of several nodes the first one's.</summary>
    public static IReadOnlyDictionary<string, ServerAddress> Given(InstanceDirectory instance) =>
        instance.Load<SortedDictionary<string, ServerAddress>>(AddressFile) ?? [];

    /// <summary>What a server runs as that keeps its log by itself; null if its log is the instance's.</summary>
    public static string? Elsewhere(InstanceDirectory instance, string server) =>
        Load(instance).TryGetValue(server, out var choice) && choice != Own ? choice : null;

    /// <summary>Whether the instance ran on containers last.</summary>
    public static bool HadContainers(InstanceDirectory instance) => Load(instance).ContainsValue(Container);

    /// <summary>Lets the instance run only on the servers that it ran on before.</summary>
    /// <exception cref="SetupException">Others are asked for; says which, and how to go on.</exception>
    public void Check()
    {
        var before = Load(instance);
        var moved = Wanted
            .Where(server => before.TryGetValue(server.Key, out var known) && known != server.Value)
            .Select(server => $"  {server.Key}: {before[server.Key]}; asked for now: {server.Value}")
            .ToArray();
        if (moved.Length > 0)
        {
            throw new SetupException(
                $"The shop's data is on other servers than those asked for:\n{string.Join('\n', moved)}\n"
                + "To go on with this shop, give the same variables and options as before. To leave its data there and "
                + "go over to the others: ./ecom up --change-servers. Nothing was changed.");
        }
    }

    /// <summary>Remembers the servers, once the instance has its database on them.</summary>
    public void Remember()
    {
        instance.Save(File, Wanted);
        instance.Save(AddressFile, ServerAddress.Of(given));
    }

    private static SortedDictionary<string, string> Load(InstanceDirectory instance) =>
        instance.Load<SortedDictionary<string, string>>(File) ?? [];

    private static string AddressOf(NpgsqlConnectionStringBuilder postgres) =>
        $"{postgres.Host}:{postgres.Port} (ECOM_POSTGRES)";

    private static string AddressOf(ConfigurationOptions redis) =>
        $"{string.Join(',', redis.EndPoints.Select(Text))}/{redis.DefaultDatabase ?? 0} (ECOM_REDIS)";

    private static string Text(System.Net.EndPoint address) => address switch
    {
        System.Net.DnsEndPoint named => $"{named.Host}:{named.Port}",
        _ => $"{address}",
    };
}

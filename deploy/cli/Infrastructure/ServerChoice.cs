using Ecom.Cli.Setup;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.Cli.Infrastructure;

/// <summary>
/// Records which servers an instance uses, so that it does not silently start with an empty shop on others.
/// </summary>
/// <remarks>Only addresses are kept, without users and passwords.</remarks>
internal sealed class ServerChoice(InstanceDirectory instance, GivenAddresses given, bool docker)
{
    private const string File = "servers.json";
    private const string AddressFile = "addresses.json";
    private const string Own = "a server of its own";
    private const string Container = "a container (--docker)";

    private SortedDictionary<string, string> Requested => new(StringComparer.Ordinal)
    {
        [PostgresServer.Name] = given.Postgres is { } postgres
            ? Describe(new NpgsqlConnectionStringBuilder(postgres))
            : Default,
        [RedisServer.Name] = given.Redis is { } redis ? Describe(RedisAddress.Parse(redis)) : Default,
        [RabbitMqServer.Name] = given.RabbitMq is { } broker ? Describe(BrokerAddress.Parse(broker).Nodes[0]) : Default,
    };

    private string Default => docker ? Container : Own;

    /// <summary>Returns the addresses of the external servers by name, using the first node of a cluster.</summary>
    public static IReadOnlyDictionary<string, ServerAddress> Given(InstanceDirectory instance) =>
        instance.Load<SortedDictionary<string, ServerAddress>>(AddressFile) ?? [];

    /// <summary>Describes where a server runs if it keeps its own log; null if it logs to the instance.</summary>
    public static string? Elsewhere(InstanceDirectory instance, string server) =>
        Load(instance).TryGetValue(server, out var choice) && choice != Own ? choice : null;

    /// <summary>Returns whether the instance last ran on containers.</summary>
    public static bool HadContainers(InstanceDirectory instance) => Load(instance).ContainsValue(Container);

    /// <summary>Verifies that the requested servers are those that the instance used before.</summary>
    /// <exception cref="SetupException">
    /// Different servers are requested. The message lists them and explains how to continue.
    /// </exception>
    public void Check()
    {
        var before = Load(instance);
        var moved = Requested
            .Where(server => before.TryGetValue(server.Key, out var known) && known != server.Value)
            .Select(server => $"  {server.Key}: {before[server.Key]}; asked for now: {server.Value}")
            .ToArray();
        if (moved.Length > 0)
        {
            throw new SetupException(
                $"The shop's data is on other servers than those asked for:\n{string.Join('\n', moved)}\n"
                + "To continue with this shop, give the same variables and options as before. "
                + "To leave its data there and switch to the others: ./ecom up --change-servers. "
                + "Nothing was changed.");
        }
    }

    /// <summary>Records the servers once the instance's database exists on them.</summary>
    public void Save()
    {
        instance.Save(File, Requested);
        instance.Save(AddressFile, ServerAddress.From(given));
    }

    private static SortedDictionary<string, string> Load(InstanceDirectory instance) =>
        instance.Load<SortedDictionary<string, string>>(File) ?? [];

    private string Describe(NpgsqlConnectionStringBuilder postgres)
    {
        var database = InstallationIdentity.GetDatabase(instance, given.Postgres);
        var path = database == DatabaseName.Default ? "" : $"/{database}";
        return $"{postgres.Host}:{postgres.Port}{path} (ECOM_POSTGRES)";
    }

    private static string Describe(Uri broker) => $"{broker.Host}:{broker.Port}{broker.AbsolutePath} (ECOM_RABBITMQ)";

    private static string Describe(ConfigurationOptions redis) =>
        $"{string.Join(',', redis.EndPoints.Select(Text))}/{redis.DefaultDatabase ?? 0} (ECOM_REDIS)";

    private static string Text(System.Net.EndPoint address) => address switch
    {
        System.Net.DnsEndPoint named => $"{named.Host}:{named.Port}",
        _ => $"{address}",
    };
}

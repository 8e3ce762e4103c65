using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Cli.Setup;

/// <summary>Fills the secrets folder of docker-compose.yml, which also has the passwords of its servers.</summary>
internal static partial class ComposeSecrets
{
    private const string ImportedName = "imported-variables";
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
    private const UnixFileMode Readable = Private
        | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

    private static readonly string[] _servers = ["postgres", "redis", "rabbitmq", "grafana"];

    /// <param name="folder">The secrets folder.</param>
    /// <param name="envFile">Compose's .env, in which earlier versions kept the secrets. It need not exist.</param>
    public static void Ensure(SecretsFolder folder, string envFile)
    {
        try
        {
            Ensure(folder, ReadVariables(envFile));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new SetupException($"{failure.Message} One user must own .env and the secrets folder.", failure);
        }
    }

    private static void Ensure(SecretsFolder folder, Dictionary<string, string> variables)
    {
        if (folder.KeyFile is not null && folder.Find(SecretsFolder.HashKeyName) is null
            && !variables.ContainsKey(SecretsFolder.HashKeyName))
        {
            throw new SetupException(
                $"{folder.Root} has the API keys of an installation whose other secrets are not in .env. "
                + "Put that file back. To start a new shop instead, delete the folder and the volumes.");
        }

        // The containers run as various users. Each mounts only its subfolder, which the private root hides from
        // the other users of the host.
        Directory.CreateDirectory(folder.Root).UnixFileMode = Private;
        foreach (var name in _servers.Concat(ServiceDefinition.All.Select(service => service.Name)))
        {
            Directory.CreateDirectory(Path.Combine(folder.Root, name)).UnixFileMode = Readable;
        }

        // A value is imported only once, so that it does not undo a later restore or rotation.
        var imported = folder.Find(ImportedName) ?? "";
        var clear = Import(folder, variables
            .Where(variable => !imported.Contains(Fingerprint(variable), StringComparison.Ordinal)).ToDictionary());
        folder.Set(DatabaseSetup.BiPasswordName, variables.GetValueOrDefault(DatabaseSetup.BiPasswordName, ""));
        folder.Ensure(EnsureServers(folder).GetValueOrDefault, clear);
        UpdateBrokerUsers(folder);
        folder.Set(ImportedName, string.Join('\n', variables.Select(Fingerprint)));
    }

    /// <summary>Writes the users that RabbitMQ imports at every start, if the folder belongs to Compose.</summary>
    public static void UpdateBrokerUsers(SecretsFolder folder)
    {
        if (folder.Find(GetPasswordName("rabbitmq")) is { } password)
        {
            folder.Write("rabbitmq/definitions.json", BrokerDefinitions.Create(password, folder.AlertAccount.Password));
        }
    }

    /// <returns>The plain-text API keys, with those of the variables.</returns>
    private static SortedDictionary<string, string> Import(SecretsFolder folder, Dictionary<string, string> variables)
    {
        var clear = folder.ReadClearKeys();
        foreach (var key in GeneratedKeys.All)
        {
            // Earlier versions passed only these keys from .env. For the others, clear-keys.json may be newer.
            var isUsedByServices = key.Scopes.Contains("service") || key.Client == ApiKeyFile.Telemetry;
            if (variables.TryGetValue($"{key.Client.ToUpperInvariant().Replace('-', '_')}_KEY", out var value)
                && (isUsedByServices || !clear.ContainsKey(key.Client)))
            {
                clear[key.Client] = value;
            }
        }

        var names = ServiceDefinition.All.Select(SecretsFolder.GetPasswordName)
            .Concat(_servers.Select(GetPasswordName))
            .Append(SecretsFolder.HashKeyName);
        foreach (var name in names.Where(variables.ContainsKey))
        {
            folder.Set(name, variables[name]);
        }

        return clear;
    }

    /// <returns>The servers' addresses by variable.</returns>
    private static Dictionary<string, string> EnsureServers(SecretsFolder folder)
    {
        var passwords = _servers.ToDictionary(
            server => server, server => folder.Find(GetPasswordName(server)) ?? SecretsFolder.CreatePassword());
        foreach (var (server, password) in passwords)
        {
            folder.Set(GetPasswordName(server), password);
            folder.Write($"{server}/password", password);
        }

        folder.Write("rabbitmq/rabbitmq.conf", BrokerDefinitions.GetSettings("/run/secrets/definitions.json"));
        return new()
        {
            ["ECOM_POSTGRES"] = new NpgsqlConnectionStringBuilder("Host=postgres;Username=postgres")
            {
                Password = passwords["postgres"],
                GssEncryptionMode = GssEncryptionMode.Disable,
            }.ConnectionString,
            ["ECOM_REDIS"] = $"redis:6379,password={passwords["redis"]}",
            ["ECOM_RABBITMQ"] = $"amqp://ecom:{Uri.EscapeDataString(passwords["rabbitmq"])}@rabbitmq:5672/ecom",
            [AlertAccount.ManagementName] = "http://rabbitmq:15672",
        };
    }

    private static Dictionary<string, string> ReadVariables(string envFile) =>
        (File.Exists(envFile) ? File.ReadAllLines(envFile) : [])
        .Select(line => Assignment().Match(line.Trim()))
        .GroupBy(match => match.Groups["name"].Value, match => match.Groups["value"].Value)
        .Where(values => values.Last().Length > 0)
        .ToDictionary(values => values.Key, values => values.Last());

    private static string GetPasswordName(string server) => $"{server.ToUpperInvariant()}_PASSWORD";

    private static string Fingerprint(KeyValuePair<string, string> variable) =>
        GeneratedKeys.Hash($"{variable.Key}={variable.Value}");

    [GeneratedRegex(
        """^(export\s+)?(?<name>\w+)\s*=\s*("(?<value>[^"]*)"|'(?<value>[^']*)'|(?<value>.*?))(\s+#.*)?$""")]
    private static partial Regex Assignment();
}

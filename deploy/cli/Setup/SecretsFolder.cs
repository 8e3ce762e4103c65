using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Setup;

/// <summary>The secrets of an installation that runs in containers.</summary>
/// <remarks>
/// The originals are the two key files at the top and the files in <c>cli</c>. Each service's subfolder is derived from
/// them. <c>cli</c> also has copies of the key files, so it is enough for reading and for recreating the rest.
/// </remarks>
internal sealed class SecretsFolder(string path)
{
    public const string KeyFileName = "keys.json";
    public const string ClearKeysName = "clear-keys.json";
    public const string HashKeyName = "PRIVACY_HASH_KEY";
    public const string DatabaseFileName = "DATABASE";
    public const string IdName = "INSTALLATION";

    public string Root { get; } = Path.GetFullPath(path);

    /// <summary>The value of <c>Privacy:HashKey</c>, in Base64.</summary>
    public string HashKey => Get(HashKeyName);

    /// <summary>The shop's database. The folders of earlier releases name none, whatever ECOM_POSTGRES says.</summary>
    public string Database => DatabaseName.Validate(Find(DatabaseFileName) ?? DatabaseName.Default);

    /// <summary>The text of the file of hashed keys; null in a new folder.</summary>
    public string? KeyFile => Read(KeyFileName) ?? Find(KeyFileName);

    /// <summary>Each service's schema, role and password.</summary>
    public IReadOnlyList<SchemaOwner> Owners => [.. ServiceDefinition.All.Select(GetOwner)];

    /// <summary>The RabbitMQ user of the fraud team's consumer.</summary>
    public AlertAccount AlertAccount => new(Get("ECOM_RABBITMQ"), Get(AlertAccount.PasswordName));

    private string Id => Find(IdName) ?? BackupSecrets.Fingerprint(HashKey);

    /// <summary>Returns the folder that <c>ECOM_SECRETS</c> names.</summary>
    public static SecretsFolder FromEnvironment() =>
        Environment.GetEnvironmentVariable("ECOM_SECRETS") is { Length: > 0 } folder
            ? new SecretsFolder(folder)
            : throw new SetupException("Set ECOM_SECRETS to the folder that the command \"secrets\" has written.");

    public static string CreatePassword() => RandomNumberGenerator.GetHexString(40, lowercase: true);

    public static string GetPasswordName(ServiceDefinition service) =>
        $"{service.Schema.ToUpperInvariant()}_DB_PASSWORD";

    /// <exception cref="SetupException">A secret is missing, or the connection is for another database.</exception>
    public InstallationIdentity Identify(string administrator)
    {
        var predatesClaims = Find(DatabaseFileName) is null;
        if (!predatesClaims && DatabaseName.Find(administrator) is { } named && named != Database)
        {
            throw new SetupException(
                $"ECOM_POSTGRES names the database {named}, but the secrets in {Root} are for {Database}. "
                + "Give each installation its own secrets folder. Nothing was changed.");
        }

        return new InstallationIdentity
        {
            Id = Id,
            Database = Database,
            HashKey = HashKey,
            Owners = Owners,
            PredatesClaims = predatesClaims,
            TakesOver = Installation.GetVariable(DatabaseClaim.TakeOverName) == Database,
        };
    }

    /// <summary>Returns the plain-text API keys by client.</summary>
    public SortedDictionary<string, string> ReadClearKeys()
    {
        try
        {
            var keys = JsonSerializer.Deserialize<SortedDictionary<string, string>>(
                Read(ClearKeysName) ?? Find(ClearKeysName) ?? "{}") ?? [];
            return keys.Values.Any(string.IsNullOrEmpty) ? throw new JsonException("A key is empty.") : keys;
        }
        catch (JsonException failure)
        {
            throw new SetupException($"{Path.Combine(Root, ClearKeysName)} is not valid: {failure.Message}", failure);
        }
    }

    /// <summary>Generates the missing secrets, keeps all others, and updates the services' subfolders.</summary>
    /// <param name="read">Returns the value of a variable such as <c>ECOM_REDIS</c>, or null to keep it.</param>
    /// <param name="clearKeys">Replaces the plain-text API keys, unless it is null.</param>
    /// <exception cref="SetupException">An address is missing, or a file is invalid or not writable.</exception>
    public void Ensure(Func<string, string?> read, IReadOnlyDictionary<string, string>? clearKeys = null)
    {
        string[] names = ["ECOM_POSTGRES", "ECOM_REDIS", "ECOM_RABBITMQ"];
        var addresses = names.ToDictionary(name => name, name => read(name) is { Length: > 0 } value
            ? value
            : Find(name) ?? throw new SetupException($"Set {name} to the server's address, as services see it."));
        var servers = GivenAddresses.FromEnvironment(addresses.GetValueOrDefault);
        var isNew = KeyFile is null && Find(HashKeyName) is null;
        if (isNew || Find(DatabaseFileName) is not null)
        {
            Set(DatabaseFileName, DatabaseName.Validate(DatabaseName.Find(servers.Postgres) ?? Database));
        }

        // A new privacy key would separate all stored customers from their future events.
        if (isNew)
        {
            Set(HashKeyName, Convert.ToBase64String(Encoding.UTF8.GetBytes(CreatePassword())));
        }

        foreach (var (name, value) in addresses)
        {
            Set(name, value);
        }

        if (read(AlertAccount.ManagementName) is { Length: > 0 } url)
        {
            Set(AlertAccount.ManagementName, Installation.ParseUrl(AlertAccount.ManagementName, url).AbsoluteUri);
        }

        Set(AlertAccount.PasswordName, Find(AlertAccount.PasswordName) ?? CreatePassword());
        Replace(clearKeys: clearKeys);
    }

    /// <summary>Replaces the given secrets, adds the missing ones, and updates the services' subfolders.</summary>
    /// <exception cref="SetupException">A file is invalid or not writable.</exception>
    public void Replace(
        string? hashKey = null, IReadOnlyDictionary<string, string>? clearKeys = null, string? keyFile = null)
    {
        hashKey ??= HashKey;
        var clear = (clearKeys ?? ReadClearKeys()).ToDictionary();
        keyFile = GeneratedKeys.Complete(keyFile ?? KeyFile, clear);
        var servers = GivenAddresses.FromEnvironment(Get);
        Set(IdName, Id);

        // The hashes come first, because a plain-text key without its hash counts as revoked.
        Write(KeyFileName, keyFile);
        Write(ClearKeysName, IndentedJson.Write(new SortedDictionary<string, string>(clear)));
        Set(KeyFileName, keyFile);
        Set(ClearKeysName, Read(ClearKeysName)!);
        Set("ECOM_KEY", clear["admin"]);
        foreach (var service in ServiceDefinition.All)
        {
            Set(GetPasswordName(service), Find(GetPasswordName(service)) ?? CreatePassword());
            Write(
                $"{service.Name}/ConnectionStrings__Postgres",
                GetOwner(service).GetConnectionString(servers.Postgres!, Database));
            Write($"{service.Name}/ConnectionStrings__Redis", Get("ECOM_REDIS"));
            Write($"{service.Name}/ConnectionStrings__RabbitMq", Get("ECOM_RABBITMQ"));
            Write($"{service.Name}/Keys__Own", clear[service.Client]);
            Write($"{service.Name}/Privacy__HashKey", hashKey);
            Write($"{service.Name}/Telemetry__ConsoleKey", clear[ApiKeyFile.Telemetry]);
            Write($"{service.Name}/{KeyFileName}", keyFile);
        }

        // A repeated restore treats the privacy key as proof that all secrets were restored.
        Set(HashKeyName, hashKey);
    }

    /// <summary>Reads a file of <c>cli</c>. Returns null if it does not exist.</summary>
    public string? Find(string name) => Read($"cli/{name}")?.Trim();

    /// <summary>Writes a file of <c>cli</c>.</summary>
    public void Set(string name, string value) => Write($"cli/{name}", value);

    /// <summary>Replaces a file atomically if its text differs.</summary>
    /// <remarks>Other users can read the file only if they can read its folder, which is private by default.</remarks>
    public void Write(string relative, string text)
    {
        if (Read(relative) == text)
        {
            return;
        }

        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var file = Path.Combine(Root, relative);
        try
        {
            Directory.CreateDirectory(Root, Owner | UnixFileMode.UserExecute);
            var folder = Directory.CreateDirectory(Path.GetDirectoryName(file)!, Owner | UnixFileMode.UserExecute);
            var others = relative.Contains('/', StringComparison.Ordinal)
                ? folder.UnixFileMode & (UnixFileMode.GroupRead | UnixFileMode.OtherRead)
                : UnixFileMode.None;

            // The services ignore files whose names start with a dot.
            var temporary = Path.Combine(folder.FullName, $".{Guid.NewGuid():N}");
            var options = new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.Write,
                UnixCreateMode = Owner | others,
            };
            using (var stream = new FileStream(temporary, options))
            {
                stream.Write(Encoding.UTF8.GetBytes(text));
                stream.Flush(flushToDisk: true);
            }

            File.Move(temporary, file, overwrite: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new SetupException($"{file} cannot be written: {failure.Message}", failure);
        }
    }

    private SchemaOwner GetOwner(ServiceDefinition service) =>
        service.GetOwner(Database, Get(GetPasswordName(service)));

    private string Get(string name) => Find(name) is { Length: > 0 } value
        ? value
        : throw new SetupException(
            $"{Path.Combine(Root, "cli", name)} is missing. Put back a copy of it. For a new installation or "
            + "version, run the command \"secrets\" first.");

    private string? Read(string relative)
    {
        try
        {
            return File.ReadAllText(Path.Combine(Root, relative));
        }
        catch (Exception failure) when (failure is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new SetupException($"The secrets cannot be read: {failure.Message}", failure);
        }
    }
}

using System.Security.Cryptography;
using System.Text;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>The system that a command works on: a local instance, or services that run elsewhere.</summary>
internal sealed class Installation
{
    public const string NotStarted =
        "No system has been started here. Run ./ecom up, or set ECOM_URL and ECOM_KEY to use another installation.";

    private const string Placeholder = "{service}";
    private const string HowToSelect = $"Set ECOM_URL to a template such as https://ecom.example.com/{Placeholder}.";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static readonly Lazy<Installation?> _remote = new(() => FindRemote(GetVariable, Console.Error.WriteLine));

    private readonly Dictionary<string, Uri> _addresses = [];
    private readonly Func<string, string?> _read = _ => null;

    private Installation(InstanceDirectory instance) => Local = instance;

    private Installation(Dictionary<string, Uri> addresses, Func<string, string?> read) =>
        (_addresses, _read) = (addresses, read);

    /// <summary>Whether this process's variables select an installation that the command did not start.</summary>
    public static bool IsRemote => _remote.Value is not null;

    /// <summary>The instance's folder; null for a remote installation.</summary>
    public InstanceDirectory? Local { get; }

    /// <summary>The folder for unfinished imports, rejected rows and the shop that was loaded last.</summary>
    public string ImportFolder => field ??= Local is not null
        ? Path.Combine(Local.Root, "imports")
        : CreateImportFolder(GetAddress("ingestion").AbsoluteUri, _read("ECOM_HOME"));

    /// <summary>Whether the user has set a key for a remote installation.</summary>
    public bool HasGivenKey => _read("ECOM_KEY") is not null;

    public static implicit operator Installation(InstanceDirectory instance) => new(instance);

    /// <summary>Returns the installation that the variables select, or else the local one.</summary>
    /// <exception cref="SetupException">An address is invalid, or there is no installation.</exception>
    public static Installation Resolve() => _remote.Value ?? (Repository.Exists
        ? new Installation(new InstanceDirectory(Repository.MainInstance))
        : throw new SetupException($"No installation is selected. {HowToSelect}"));

    /// <summary>Rejects a command that manages local processes, if it is aimed elsewhere.</summary>
    /// <param name="command">The command's name.</param>
    /// <param name="instead">The equivalent commands of Compose and Kubernetes.</param>
    public static void RequireLocal(string command, string instead)
    {
        var reason = IsRemote ? "ECOM_URL or the services' own variables select another installation"
            : !Repository.Exists ? "this copy of the command has no services"
            : !OperatingSystem.IsLinux() ? "that needs Linux"
            : null;
        if (reason is not null)
        {
            throw new SetupException(
                $"./ecom {command} is only for a system that the command runs on this machine, but {reason}. "
                + $"Use {instead} instead.");
        }
    }

    /// <summary>Returns null unless the variables give every service an address.</summary>
    /// <param name="read">Returns a variable's value, or null.</param>
    /// <param name="warn">Called if addresses are ignored.</param>
    /// <exception cref="SetupException">An address is invalid.</exception>
    public static Installation? FindRemote(Func<string, string?> read, Action<string>? warn = null)
    {
        var template = read("ECOM_URL");
        var variables = ServiceDefinition.All.ToDictionary(
            service => service.Name, service => $"ECOM_{service.Schema.ToUpperInvariant()}_URL");
        if (template?.Contains(Placeholder, StringComparison.Ordinal) == true
            || variables.Values.All(name => read(name) is not null))
        {
            return new Installation(
                variables.ToDictionary(pair => pair.Key, pair => read(pair.Value) is { } url
                    ? ParseUrl(pair.Value, url)
                    : ParseUrl("ECOM_URL", template!.Replace(Placeholder, pair.Key, StringComparison.Ordinal))),
                read);
        }

        // This is no error, because a shop's own scripts may use these names for something else.
        if (variables.Values.Prepend("ECOM_URL").FirstOrDefault(name => read(name) is not null) is { } ignored)
        {
            warn?.Invoke($"{ignored} is ignored, because it does not give every service an address. {HowToSelect}");
        }

        return null;
    }

    /// <summary>Reads an environment variable, or else the file <c>$ECOM_SECRETS/cli/NAME</c>.</summary>
    /// <returns>Null if it is missing or empty.</returns>
    /// <exception cref="SetupException">The file cannot be read.</exception>
    public static string? GetVariable(string name)
    {
        if (Environment.GetEnvironmentVariable(name) is { Length: > 0 } value)
        {
            return value;
        }

        try
        {
            return Environment.GetEnvironmentVariable("ECOM_SECRETS") is { Length: > 0 } folder
                && File.ReadAllText(Path.Combine(folder, "cli", name)).Trim() is { Length: > 0 } text ? text : null;
        }
        catch (Exception failure) when (failure is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new SetupException($"The folder in ECOM_SECRETS cannot be read. {failure.Message}", failure);
        }
    }

    /// <summary>Parses the address of a service, and ends it with a slash so that paths can be appended.</summary>
    /// <exception cref="SetupException">It is invalid. The message leaves it out, as it may hold a secret.</exception>
    public static Uri ParseUrl(string source, string url) =>
        Uri.TryCreate(url.Trim().TrimEnd('/') + "/", UriKind.Absolute, out var address)
        && address is { Scheme: "http" or "https", Query: "", Fragment: "" }
            ? address
            : throw new SetupException($"{source} is not a URL of the form http://host:port or https://host/path.");

    /// <summary>Creates the folder for the imports to a remote address.</summary>
    /// <param name="target">Tells the installations apart.</param>
    /// <param name="home">The value of <c>ECOM_HOME</c>.</param>
    /// <exception cref="SetupException">The given folder is not writable.</exception>
    public static string CreateImportFolder(string target, string? home)
    {
        var data = Environment.GetFolderPath(
            Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(target)))[..8];
        try
        {
            var folder = Path.Combine(home ?? Path.Combine(data, "ecom"), "imports", hash);
            return Directory.CreateDirectory(folder, OwnerOnly).FullName;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return home is null
                ? Directory.CreateTempSubdirectory("ecom-").FullName
                : throw new SetupException($"ECOM_HOME must be a writable folder. {failure.Message}", failure);
        }
    }

    /// <summary>Returns the URL of a path on a service, below the service's path prefix.</summary>
    public Uri GetAddress(string service, string path = "") => new(
        Local is null
            ? _addresses[service]
            : ServiceEnvironment.GetAddress(Local, ServiceDefinition.All.Single(known => known.Name == service)),
        path.TrimStart('/'));

    /// <summary>Returns a client's generated API key. A remote installation has only the admin key.</summary>
    /// <exception cref="SetupException">No key is known.</exception>
    public string GetKey(string client = "admin") => Local is null
        ? _read("ECOM_KEY")?.Trim() is { } key && key.All(letter => letter is >= ' ' and <= '~')
            ? key
            : throw new SetupException("Set ECOM_KEY to the admin key, or ECOM_SECRETS to the secrets folder.")
        : ApiKeyFile.Read(Local).GetValueOrDefault(client) ?? throw new SetupException(NotStarted);

    /// <summary>Says where the log of a service is.</summary>
    public string DescribeLog(string service) =>
        Local is null ? $"the log of {service} in the console, Docker or Kubernetes" : $"./ecom logs {service}";
}

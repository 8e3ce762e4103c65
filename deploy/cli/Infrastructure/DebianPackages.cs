using System.Diagnostics;

namespace Ecom.Cli.Infrastructure;

/// <summary>Locates and installs the server programs from the distribution's packages.</summary>
internal static class DebianPackages
{
    public const string RedisProgram = "/usr/bin/redis-server";
    public const string RabbitMqProgram = "/usr/lib/rabbitmq/bin/rabbitmq-server";
    public const string RabbitMqControl = "/usr/lib/rabbitmq/bin/rabbitmqctl";
    public const string PgBouncerProgram = "/usr/sbin/pgbouncer";

    /// <summary>A browser, for tests.</summary>
    public const string Chromium = "chromium";

    /// <summary>Chromium without its own user interface, which opens tabs much faster.</summary>
    public const string HeadlessChromium = "chromium-headless-shell";

    /// <summary>A connection pooler, for tests.</summary>
    public const string PgBouncer = "pgbouncer";

    /// <summary>Also installs Node.js.</summary>
    public const string Npm = "npm";

    private const string PostgresPackage = "postgresql";
    private const string RedisPackage = "redis-server";
    private const string RabbitMqPackage = "rabbitmq-server";

    /// <summary>
    /// Returns the program folder of the given or the newest PostgreSQL major version; null if there is none.
    /// </summary>
    public static string? PostgresPrograms(int? version = null) =>
        PostgresVersions("postgres").LastOrDefault(found => version is null || found.Number == version).Folder;

    /// <summary>
    /// Returns the path of the oldest client program compatible with a server, or null. Newer clients send settings
    /// that the server does not know.
    /// </summary>
    public static string? FindPostgresClient(string program, int serverVersion) =>
        PostgresVersions(program).Where(found => found.Number >= serverVersion)
            .Select(found => Path.Combine(found.Folder, program)).FirstOrDefault();

    /// <summary>Installs packages where they are missing, if permitted.</summary>
    /// <param name="wanted">Names of servers, for example <see cref="PostgresServer.Name"/>, or programs.</param>
    /// <param name="report">Receives progress messages.</param>
    /// <param name="cancellation">Ends apt-get.</param>
    /// <exception cref="SetupException">
    /// A missing package cannot be installed. The message gives the command to run.
    /// </exception>
    public static async Task EnsureAsync(
        IEnumerable<string> wanted, Action<string> report, CancellationToken cancellation)
    {
        StartPolicy.Restore();
        var missing = wanted.Select(GetPackage).Where(package => !IsInstalled(package)).ToArray();
        if (missing.Length == 0)
        {
            return;
        }

        var install = $"apt-get update && apt-get install --no-install-recommends {string.Join(' ', missing)}";
        if (!Environment.IsPrivilegedProcess || !File.Exists("/usr/bin/apt-get"))
        {
            throw new SetupException(
                $"Missing: {string.Join(", ", missing)}. On Debian, run as root:\n  {install}\n"
                + "or give the addresses of running servers in ECOM_POSTGRES, ECOM_REDIS and ECOM_RABBITMQ.");
        }

        report($"installing {string.Join(", ", missing)} (about a minute)");
        StartPolicy.ForbidStarts();
        try
        {
            await AptAsync(["update", "-q"], report, cancellation);
            await AptAsync(["install", "-q", "-y", "--no-install-recommends", .. missing], report, cancellation);
        }
        finally
        {
            StartPolicy.Restore();
        }

        var still = missing.Where(package => !IsInstalled(package)).ToArray();
        if (still.Length > 0)
        {
            throw new SetupException(
                $"Still missing after the installation: {string.Join(", ", still)}. Try:\n  {install}");
        }
    }

    // Oldest first.
    private static IEnumerable<(string Folder, int Number)> PostgresVersions(string program)
    {
        const string Versions = "/usr/lib/postgresql";
        return (Directory.Exists(Versions) ? Directory.EnumerateDirectories(Versions) : [])
            .Select(path => (
                Folder: Path.Combine(path, "bin"), Number: int.TryParse(Path.GetFileName(path), out var n) ? n : 0))
            .Where(found => File.Exists(Path.Combine(found.Folder, program)))
            .OrderBy(found => found.Number);
    }

    private static string GetPackage(string server) => server switch
    {
        PostgresServer.Name => PostgresPackage,
        RedisServer.Name => RedisPackage,
        RabbitMqServer.Name => RabbitMqPackage,
        _ => server,
    };

    private static bool IsInstalled(string package) => package switch
    {
        PostgresPackage => PostgresPrograms() is not null,
        RedisPackage => File.Exists(RedisProgram),
        RabbitMqPackage => File.Exists(RabbitMqProgram),
        PgBouncer => File.Exists(PgBouncerProgram),
        _ => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
            .Any(folder => File.Exists(Path.Combine(folder, package))),
    };

    private static async Task AptAsync(string[] arguments, Action<string> report, CancellationToken cancellation)
    {
        var start = new ProcessStartInfo("apt-get", ["-o", "DPkg::Lock::Timeout=300", .. arguments])
        {
            Environment = { ["DEBIAN_FRONTEND"] = "noninteractive", ["LC_ALL"] = "C.UTF-8" },
        };
        var result = await ExternalCommand.TryRunAsync(
            start,
            line =>
            {
                if (line.StartsWith("Setting up ", StringComparison.Ordinal))
                {
                    report(line.ToLowerInvariant());
                }
            },
            cancellation);
        if (result.ExitCode != 0)
        {
            throw new SetupException(
                $"apt-get {string.Join(' ', arguments)} failed:\n{ExternalCommand.Tail(result.Output)}");
        }
    }
}

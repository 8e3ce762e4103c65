using System.Diagnostics;
using System.Globalization;
using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>PostgreSQL's own programs that write a database to disk and read it back.</summary>
/// <param name="administrator">
/// Npgsql connection string of a role that may create databases and belongs to the owners of the schemas.
/// </param>
internal sealed class PostgresTools(string administrator)
{
    // Half of the cores: the shop goes on meanwhile.
    private static readonly string _jobs =
        Math.Clamp(Environment.ProcessorCount / 2, 1, 4).ToString(CultureInfo.InvariantCulture);

    private static readonly string[] _rootCertificates =
    [
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql", "root.crt"),
        "/etc/ssl/certs/ca-certificates.crt",
    ];

    /// <summary>Writes schemas, as a snapshot shows them, into a new folder.</summary>
    /// <exception cref="SetupException">Carries the program's last lines.</exception>
    public Task DumpAsync(
        string database, IEnumerable<string> schemas, string snapshot, string folder, CancellationToken cancellation) =>
        RunAsync(
            "pg_dump",
            database,
            [
                $"--file={folder}", "--format=directory", $"--jobs={_jobs}", "--compress=1",
                $"--snapshot={snapshot}", .. schemas.Select(schema => $"--schema={schema}"),
            ],
            cancellation);

    /// <summary>Reads into a database what <see cref="DumpAsync"/> wrote; its schemas must not be there.</summary>
    /// <exception cref="SetupException">Carries the program's last lines.</exception>
    public Task RestoreAsync(string database, string folder, CancellationToken cancellation) =>
        RunAsync("pg_restore", database, [$"--jobs={_jobs}", "--exit-on-error", folder], cancellation);

    /// <summary>Path of a program that can work with a server of a major version.</summary>
    /// <exception cref="SetupException">There is none; says what to install.</exception>
    internal static string Find(string program, int version) =>
        DebianPackages.PostgresClientFor(program, version) ?? throw new SetupException(
            $"PostgreSQL {version} needs {program} {version} or later. Install the package postgresql-client-{version};"
            + " if your distribution lacks it, see https://www.postgresql.org/download/.");

    private async Task RunAsync(string program, string database, string[] arguments, CancellationToken cancellation)
    {
        if (DebianPackages.PostgresClientFor(program, serverVersion: 0) is null)
        {
            await DebianPackages.EnsureAsync([PostgresServer.Name], _ => { }, cancellation);
        }

        var settings = new NpgsqlConnectionStringBuilder(administrator) { Database = database, Pooling = false };
        var start = new ProcessStartInfo(
            Find(program, await ReadVersionAsync(settings, cancellation)),
            ["--no-password", $"--dbname={database}", .. arguments]);
        foreach (var (name, value) in Variables(settings))
        {
            start.Environment[name] = value;
        }

        var result = await ExternalCommand.TryRunAsync(start, _ => { }, cancellation);
        if (result.ExitCode != 0)
        {
            throw new SetupException($"{program} returned {result.ExitCode}:\n{ExternalCommand.Tail(result.Output)}");
        }
    }

    private static async Task<int> ReadVersionAsync(
        NpgsqlConnectionStringBuilder settings, CancellationToken cancellation)
    {
        await using var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellation);
        return connection.PostgreSqlVersion.Major;
    }

    // Without a certificate of the user's, Npgsql trusts the system's; PostgreSQL's programs must be given those.
    private static string? RootCertificate(NpgsqlConnectionStringBuilder settings) =>
        settings.RootCertificate ?? Environment.GetEnvironmentVariable("PGSSLROOTCERT")
        ?? (settings.SslMode is SslMode.VerifyCA or SslMode.VerifyFull
            ? Array.Find(_rootCertificates, File.Exists)
            : null);

    /// <summary>The connection as PostgreSQL's programs read it from their environment.</summary>
    internal static IEnumerable<KeyValuePair<string, string?>> Variables(NpgsqlConnectionStringBuilder settings) =>
        new Dictionary<string, string?>
        {
            ["PGHOST"] = settings.Host,
            ["PGPORT"] = settings.Port.ToString(CultureInfo.InvariantCulture),
            ["PGUSER"] = settings.Username,
            ["PGPASSWORD"] = settings.Password,
            ["PGSSLMODE"] = settings.SslMode switch
            {
                SslMode.VerifyCA => "verify-ca",
                SslMode.VerifyFull => "verify-full",
                var mode => mode.ToString().ToLowerInvariant(),
            },
            ["PGSSLROOTCERT"] = RootCertificate(settings),
            ["PGSSLCERT"] = settings.SslCertificate,
            ["PGSSLKEY"] = settings.SslKey,
        }.Where(variable => variable.Value is not null);
}

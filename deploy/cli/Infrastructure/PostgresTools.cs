using System.Diagnostics;
using System.Globalization;
using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>Runs <c>pg_dump</c> and <c>pg_restore</c>.</summary>
/// <param name="administrator">
/// Npgsql connection string of a role that may create databases and belongs to the owners of the schemas.
/// </param>
internal sealed class PostgresTools(string administrator)
{
    // Use half of the cores, because the shop keeps running.
    private static readonly string _jobs =
        Math.Clamp(Environment.ProcessorCount / 2, 1, 4).ToString(CultureInfo.InvariantCulture);

    private static readonly string[] _rootCertificates =
    [
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql", "root.crt"),
        "/etc/ssl/certs/ca-certificates.crt",
    ];

    /// <summary>Dumps schemas from a snapshot into a new folder, without the rows of the excluded tables.</summary>
    /// <exception cref="SetupException">The program failed. The message has its last output lines.</exception>
    public Task DumpAsync(
        string database,
        IEnumerable<string> schemas,
        IEnumerable<string> excluded,
        string snapshot,
        string folder,
        CancellationToken cancellation) =>
        RunAsync(
            "pg_dump",
            database,
            [
                $"--file={folder}", "--format=directory", $"--jobs={_jobs}", "--compress=1",
                $"--snapshot={snapshot}", .. schemas.Select(schema => $"--schema={schema}"),
                .. excluded.Select(table => $"--exclude-table-data={table}"),
            ],
            cancellation);

    /// <summary>
    /// Restores the output of <see cref="DumpAsync"/> into a database that does not have its schemas yet.
    /// </summary>
    /// <exception cref="SetupException">The program failed. The message has its last output lines.</exception>
    public Task RestoreAsync(string database, string folder, CancellationToken cancellation) =>
        RunAsync("pg_restore", database, [$"--jobs={_jobs}", "--exit-on-error", folder], cancellation);

    /// <summary>Fills an empty schema as its owner, without the owners and grants of the dump.</summary>
    /// <exception cref="SetupException">The program failed. The message has its last output lines.</exception>
    public Task RestoreSchemaAsync(string database, SchemaOwner owner, string folder, CancellationToken cancellation) =>
        RunAsync(
            "pg_restore",
            database,
            [
                $"--jobs={_jobs}", "--exit-on-error", "--no-owner", "--no-acl", $"--schema={owner.Schema}",
                $"--role={owner.Role}", folder,
            ],
            cancellation);

    /// <summary>Path of a program that can work with a server of a major version.</summary>
    /// <exception cref="SetupException">No such program exists. The message names the package to install.</exception>
    internal static string Find(string program, int version) =>
        DebianPackages.FindPostgresClient(program, version) ?? throw new SetupException(
            $"PostgreSQL {version} needs {program} {version} or later. Install the package postgresql-client-{version};"
            + " if your distribution lacks it, see https://www.postgresql.org/download/.");

    private async Task RunAsync(string program, string database, string[] arguments, CancellationToken cancellation)
    {
        if (DebianPackages.FindPostgresClient(program, serverVersion: 0) is null)
        {
            await DebianPackages.EnsureAsync([PostgresServer.Name], _ => { }, cancellation);
        }

        var settings = new NpgsqlConnectionStringBuilder(administrator) { Database = database, Pooling = false };
        var quoted = database.Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("'", @"\'", StringComparison.Ordinal);
        var start = new ProcessStartInfo(
            Find(program, await SelectHostAsync(settings, cancellation)),
            ["--no-password", $"--dbname=dbname='{quoted}' keepalives_idle=10 keepalives_interval=2", .. arguments]);

        // Both sides notice a lost peer. Replies have no time limit, because a dump may wait for a slow disk.
        start.Environment["PGOPTIONS"] = string.Concat(ServiceDatabase.KeepAliveSettings.Select(one => $"-c {one} "))
            + Environment.GetEnvironmentVariable("PGOPTIONS");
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

    // Narrows several hosts to the one that Npgsql selects, and returns its major version.
    private static async Task<int> SelectHostAsync(
        NpgsqlConnectionStringBuilder settings, CancellationToken cancellation)
    {
        await using var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellation);
        (settings.Host, settings.Port) = (connection.Host, connection.Port);
        return connection.PostgreSqlVersion.Major;
    }

    // Without a configured root certificate, Npgsql trusts the system store. PostgreSQL's programs need its path.
    internal static string? RootCertificate(NpgsqlConnectionStringBuilder settings) =>
        settings.RootCertificate ?? Environment.GetEnvironmentVariable("PGSSLROOTCERT")
        ?? (settings.SslMode is SslMode.VerifyCA or SslMode.VerifyFull
            ? Array.Find(_rootCertificates, File.Exists)
            : null);

    /// <summary>Converts connection settings to the environment variables of PostgreSQL's programs.</summary>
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

using System.Globalization;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Npgsql;

namespace Ecom.Cli.Doctor;

/// <summary>Checks each PostgreSQL host. It only reads.</summary>
/// <param name="report">Receives the findings.</param>
/// <param name="replicas">The number of replicas of each service.</param>
/// <param name="database">The shop's database, which need not exist yet.</param>
internal sealed class PostgresDoctor(ServerReport report, int replicas, string database)
{
    private const int PoolSize = 10;
    private const int MinLocks = 50_000;

    // The SSLRequest message of PostgreSQL's protocol.
    private static readonly byte[] _tlsRequest = [0, 0, 0, 8, 4, 210, 22, 47];

    private static readonly (string Name, string Bad, string Fix)[] _settings =
    [
        ("fsync", "off", "Set fsync = on. Otherwise a power failure can corrupt the database."),
        ("synchronous_commit", "off", "Set synchronous_commit = on. Otherwise a crash loses accepted events."),
        ("autovacuum", "off", "Set autovacuum = on. Otherwise tables keep growing and queries become slow."),
        ("jit", "on", "Set jit = off. Compiling can take longer than running the services' queries."),
    ];

    public async Task RunAsync(string connectionString, CancellationToken cancellation)
    {
        var given = PostgresAddress.Parse(connectionString);
        var servers = new List<Dictionary<string, string>>();
        foreach (var node in given.Host!.Split(',').Select(host => ServerAddress.Read(host.Trim(), given.Port)))
        {
            var settings = new NpgsqlConnectionStringBuilder(connectionString)
            {
                Host = node.Host,
                Port = node.Port,
                Database = given.Database ?? "postgres",
                TargetSessionAttributes = "any",
                Pooling = false,
            };
            if ((node.Host.StartsWith('/') || await CreateProbe(node, given).RunAsync(cancellation))
                && await ReadAsync(settings, cancellation) is { } values)
            {
                servers.Add(values);
            }
        }

        var primaries = servers.FindAll(values => values["transaction_read_only"] == "off");
        if (servers.Count > 0)
        {
            report.Require(
                primaries.Count == 1,
                "primary",
                $"Hosts that accept writes: {primaries.Count}.",
                $"List exactly one writable primary, and its standbys, in {report.Variable}.");
        }

        if (primaries is [var primary])
        {
            CheckRights(primary);
            CheckSettings(primary);
            CheckReplication(primary, hasStandby: servers.Count > 1);
        }
    }

    private NodeProbe CreateProbe(ServerAddress node, NpgsqlConnectionStringBuilder settings) => new(report, node)
    {
        Validator = settings.SslMode == SslMode.VerifyFull
            ? ServerCertificate.CreateValidator("PostgreSQL", PostgresTools.RootCertificate(settings))
            : null,
        StartTls = settings.SslMode is SslMode.Disable or SslMode.Allow ? null : StartTlsAsync,
        TlsSetting = "SSL Mode=VerifyFull",
        CaSetting = "Root Certificate=/path/to/ca.pem",
    };

    private static async Task<bool> StartTlsAsync(Stream stream, CancellationToken cancellation)
    {
        var reply = new byte[1];
        await stream.WriteAsync(_tlsRequest, cancellation);
        await stream.ReadExactlyAsync(reply, cancellation);
        return reply[0] == 'S';
    }

    private async Task<Dictionary<string, string>?> ReadAsync(
        NpgsqlConnectionStringBuilder settings, CancellationToken cancellation)
    {
        const string Sql = """
            select name, coalesce(setting, '') from pg_settings
            union all select 'role', quote_ident(current_user)
            union all select 'may_create', (rolsuper or rolcreatedb and rolcreaterole)::text
                from pg_roles where rolname = current_user
            union all select 'may_use', 'true' from pg_roles, pg_database
                where rolname = current_user and rolcreaterole and datname = $1
            union all select 'other_owner', datdba::regrole::text
                from pg_database where datname = $1 and not pg_has_role(datdba, 'usage')
            union all (select 'encoding', pg_encoding_to_char(encoding)::text
                from pg_database where datname in ($1, 'template0') order by datistemplate limit 1)
            union all select 'standbys', count(*)::text from pg_stat_replication
            """;

        var name = $"{settings.Host}:{settings.Port}";
        try
        {
            await using var connection =
                await ServiceDatabase.OpenServerAsync(settings.ConnectionString, except: null, cancellation);
            report.RequireVersion(name, connection.PostgreSqlVersion, new Version(14, 0));
            await using var command = new NpgsqlCommand(Sql, connection);
            command.Parameters.Add(new NpgsqlParameter<string> { TypedValue = database });
            await using var reader = await command.ExecuteReaderAsync(cancellation);
            var values = new Dictionary<string, string>();
            while (await reader.ReadAsync(cancellation))
            {
                values[reader.GetString(0)] = reader.GetString(1);
            }

            return values;
        }
        catch (NpgsqlException error)
        {
            var reason = PostgresAddress.DescribeTlsFailure(error)
                ?? (error as PostgresException)?.MessageText ?? error.Message;
            report.Fail(
                "sign-in",
                $"{name}: {reason.TrimEnd('.')}.",
                $"Check the user, password, database and SSL Mode in {report.Variable}, and the server's pg_hba.conf.");
            return null;
        }
    }

    private void CheckRights(Dictionary<string, string> values)
    {
        var (role, mayCreate) = (values["role"], values["may_create"] == "true");
        if (!mayCreate && values.ContainsKey("may_use"))
        {
            report.Warn(
                "rights",
                $"The role {role} can create roles, but not the second database that a restore needs.",
                $"Use your provider's backups, or run: alter role {role} createdb");
        }
        else
        {
            report.Require(
                mayCreate,
                "rights",
                $"The role {role} {(mayCreate ? "can" : "cannot")} create databases and roles.",
                $"Run: alter role {role} createdb createrole");
        }

        if (values.TryGetValue("other_owner", out var owner))
        {
            report.Fail(
                "owner",
                $"The database {database} belongs to {owner}.",
                $"Connect as {owner}, or run: alter database {database} owner to {role}");
        }
    }

    private void CheckSettings(Dictionary<string, string> values)
    {
        report.Require(
            values["encoding"] == "UTF8",
            "encoding",
            $"The encoding is {values["encoding"]}.",
            "Use a server that was created with the encoding UTF8.");

        // One more pool is for the command, or for the extra replica of a rolling restart.
        var connections = Read("max_connections");
        var needed = (((ServiceDefinition.All.Count * (long)replicas) + 1) * PoolSize)
            + Read("superuser_reserved_connections") + Read("reserved_connections");
        report.Recommend(
            connections >= needed,
            "max_connections",
            $"The server allows {connections} connections. With --replicas {replicas}, it needs up to {needed}.",
            $"Set max_connections to at least {needed}, plus what other installations on this server need.");
        report.Recommend(
            Read("max_locks_per_transaction") * connections >= MinLocks,
            "max_locks_per_transaction",
            $"The value is {Read("max_locks_per_transaction")}.",
            $"Set it to at least {(MinLocks / connections) + 1}. A query over years of events locks thousands of "
            + "partitions.");
        foreach (var (name, bad, fix) in _settings.Where(setting => values.ContainsKey(setting.Name)))
        {
            report.Recommend(values[name] != bad, name, $"The value is {values[name]}.", fix);
        }

        long Read(string name) => long.Parse(values.GetValueOrDefault(name, "0"), CultureInfo.InvariantCulture);
    }

    private void CheckReplication(Dictionary<string, string> values, bool hasStandby)
    {
        var isSynchronous = values["synchronous_standby_names"].Length > 0
            && values["synchronous_commit"] is not ("off" or "local");
        if (values["standbys"] == "0")
        {
            report.Recommend(
                !isSynchronous && !hasStandby,
                "replication",
                "No standby is streaming from the primary.",
                "Start the standby, and check its primary_conninfo.");
        }
        else
        {
            report.Recommend(
                isSynchronous,
                "replication",
                $"Replication is {(isSynchronous ? "synchronous" : "asynchronous")}. Standbys: {values["standbys"]}.",
                "Set synchronous_standby_names and synchronous_commit = on. Otherwise a failover can lose events.");
        }
    }
}

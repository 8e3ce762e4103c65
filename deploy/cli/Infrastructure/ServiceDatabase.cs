using Npgsql;

namespace Ecom.Cli.Infrastructure;

/// <summary>A schema with the one role that may use it.</summary>
internal sealed record SchemaOwner(string Schema, string Role, string Password)
{
    /// <summary>Returns the administrator's connection string with the role, password and database replaced.</summary>
    public string GetConnectionString(string administrator, string database) =>
        new NpgsqlConnectionStringBuilder(administrator)
        {
            Database = database,
            Username = Role,
            Password = Password,
            MaxPoolSize = 10,
        }.ConnectionString;
}

/// <summary>Creates databases, roles and schemas idempotently.</summary>
internal static class ServiceDatabase
{
    /// <summary>Ends the session of a client that has not taken a reply for 25 seconds.</summary>
    public const string ReplyTimeout = "tcp_user_timeout=25000";

    private const string FindDatabase = "select 1 from pg_database where datname = $1";

    /// <summary>With these settings, the server ends the idle session of a lost client after 25 seconds.</summary>
    public static readonly string[] KeepAliveSettings =
        ["tcp_keepalives_idle=10", "tcp_keepalives_interval=5", "tcp_keepalives_count=3"];

    // Some managed servers have no database named postgres.
    private static readonly string[] _maintenance = ["postgres", "defaultdb", "template1"];

    /// <param name="administrator">Connection string of a role that may create databases and roles.</param>
    /// <param name="database">Created if missing.</param>
    /// <param name="owners">Created if missing; the password of an existing role is set to the one given.</param>
    /// <param name="cancellation">Stops the work. The next call continues it.</param>
    /// <returns>
    /// The connection string of each role, in the given order. It is the administrator's with role, password and
    /// database replaced, so its encryption settings also apply to the services.
    /// </returns>
    public static async Task<IReadOnlyList<string>> EnsureAsync(
        string administrator, string database, IReadOnlyList<SchemaOwner> owners, CancellationToken cancellation)
    {
        var settings = Administrator(administrator);
        await using (var server = await OpenServerAsync(administrator, except: null, cancellation))
        {
            if (!await ExistsAsync(server, FindDatabase, database, cancellation))
            {
                await RunAsync(server, $"create database {Quoted(database)} template template0", cancellation);
            }
        }

        settings.Database = database;
        await using var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancellation);
        await RunAsync(
            connection,
            $"revoke all on database {Quoted(database)} from public; revoke all on schema public from public",
            cancellation);
        foreach (var owner in owners)
        {
            await EnsureAsync(connection, database, owner, cancellation);
        }

        return [.. owners.Select(owner => owner.GetConnectionString(administrator, database))];
    }

    /// <summary>Connects to the named database or, if that does not exist yet, to one of the server's own.</summary>
    /// <param name="administrator">The connection string.</param>
    /// <param name="except">A database to stay out of, or null.</param>
    /// <param name="cancellation">Stops connecting.</param>
    public static async Task<NpgsqlConnection> OpenServerAsync(
        string administrator, string? except, CancellationToken cancellation)
    {
        var settings = Administrator(administrator);
        PostgresException? first = null;
        foreach (var name in _maintenance.Prepend(settings.Database).Distinct().Where(name => name != except))
        {
            settings.Database = name;
            var connection = new NpgsqlConnection(settings.ConnectionString);
            try
            {
                await connection.OpenAsync(cancellation);
                return connection;
            }
            catch (PostgresException failure)
                when (first is not null || failure.SqlState == PostgresErrorCodes.InvalidCatalogName)
            {
                first ??= failure;
                await connection.DisposeAsync();
            }
        }

        throw first!;
    }

    public static async Task<bool> ExistsAsync(string administrator, string database, CancellationToken cancellation)
    {
        await using var server = await OpenServerAsync(administrator, except: null, cancellation);
        return await ExistsAsync(server, FindDatabase, database, cancellation);
    }

    /// <summary>Quotes a text for a statement that takes no parameters.</summary>
    public static string ToLiteral(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>Creates those of the roles that are missing. Nobody can sign in with them.</summary>
    public static async Task EnsureRolesAsync(
        NpgsqlConnection connection, IEnumerable<string> roles, CancellationToken cancellation)
    {
        foreach (var role in roles)
        {
            if (!await ExistsAsync(connection, "select 1 from pg_roles where rolname = $1", role, cancellation))
            {
                await RunAsync(connection, $"create role {Quoted(role)}", cancellation);
            }
        }
    }

    /// <param name="administrator">Connection string of a role that may drop both.</param>
    /// <param name="database">The database.</param>
    /// <param name="role">A role that owns nothing else; null to drop no role.</param>
    public static async Task DropAsync(string administrator, string database, string? role)
    {
        var settings = Administrator(administrator);
        await using var server = new NpgsqlConnection(settings.ConnectionString);
        await server.OpenAsync();
        await RunAsync(server, $"drop database if exists {Quoted(database)} with (force)", default);
        if (role is not null)
        {
            await RunAsync(server, $"drop role if exists {Quoted(role)}", default);
        }
    }

    // PostgreSQL defaults to the database named after the role, which rarely exists.
    private static NpgsqlConnectionStringBuilder Administrator(string given)
    {
        var settings = new NpgsqlConnectionStringBuilder(given) { Pooling = false };
        settings.Database ??= "postgres";
        return settings;
    }

    private static async Task EnsureAsync(
        NpgsqlConnection connection, string database, SchemaOwner owner, CancellationToken cancellation)
    {
        var role = Quoted(owner.Role);
        var schema = Quoted(owner.Schema);
        var verb = await ExistsAsync(connection, "select 1 from pg_roles where rolname = $1", owner.Role, cancellation)
            ? "alter"
            : "create";
        await RunAsync(connection, $"{verb} role {role} login password {ToLiteral(owner.Password)}", cancellation);

        // An administrator that is not a superuser must be a member of a role to make it a schema owner.
        await RunAsync(connection, $"grant {role} to current_user", cancellation);
        await RunAsync(connection, $"create schema if not exists {schema} authorization {role}", cancellation);
        await RunAsync(connection, $"grant connect, temporary on database {Quoted(database)} to {role}", cancellation);

        // The role's defaults also apply behind a pooler, which would refuse or mix up the settings of a session.
        string[] defaults =
        [
            $"search_path = {schema}",

            // Starting parallel workers takes longer than reading the few rows of a request or a batch.
            "parallel_setup_cost = 20000",
            .. KeepAliveSettings,
            ReplyTimeout,

            // The kernel of a frozen process still responds, and so does a pooler.
            "idle_in_transaction_session_timeout = '40s'",
        ];
        var set = $"alter role {role} in database {Quoted(database)} set";
        await RunAsync(connection, string.Concat(defaults.Select(setting => $"{set} {setting};")), cancellation);
        try
        {
            // Otherwise a statement that runs or waits for a lock keeps its own locks after its client is gone.
            await RunAsync(connection, $"{set} client_connection_check_interval = '5s'", cancellation);
        }
        catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.InvalidParameterValue)
        {
            // A server on Windows cannot check this.
        }
    }

    private static async Task<bool> ExistsAsync(
        NpgsqlConnection connection, string query, string name, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(query, connection);
        command.Parameters.Add(new NpgsqlParameter<string> { TypedValue = name });
        return await command.ExecuteScalarAsync(cancellation) is not null;
    }

    public static async Task RunAsync(NpgsqlConnection connection, string statement, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(statement, connection);
        await command.ExecuteNonQueryAsync(cancellation);
    }

    public static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}

using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Setup;
using Npgsql;

namespace Ecom.Cli.Backup;

/// <summary>The administrator's connection to one database, without time limits.</summary>
internal sealed class DatabaseSession(NpgsqlConnection connection, CancellationToken cancellation) : IAsyncDisposable
{
    public static readonly string[] Schemas = [.. ServiceDefinition.All.Select(service => service.Schema)];

    public NpgsqlConnection Connection => connection;

    public static async Task<DatabaseSession> OpenAsync(
        string administrator, string database, CancellationToken cancellation)
    {
        var settings = new NpgsqlConnectionStringBuilder(administrator)
        {
            Database = database,
            Pooling = false,
            CommandTimeout = 0,
        };
        PostgresAddress.UseTcpKeepAlive(settings);
        var session = new DatabaseSession(new NpgsqlConnection(settings.ConnectionString), cancellation);
        try
        {
            await session.Connection.OpenAsync(cancellation);

            // A backup on a lost machine must not keep its lock and its snapshot.
            string[] limits =
            [
                "statement_timeout = 0", "idle_in_transaction_session_timeout = 0",
                .. ServiceDatabase.KeepAliveSettings, ServiceDatabase.ReplyTimeout,
            ];
            await session.RunAsync(string.Concat(limits.Select(setting => $"set {setting};")));
            return session;
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }

    public Task RunAsync(string sql, params IEnumerable<object> arguments) => ReadAsync<object>(sql, arguments);

    /// <summary>Returns the first column of the first row, or the default value.</summary>
    public async Task<T?> ReadAsync<T>(string sql, params IEnumerable<object> arguments)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        command.Parameters.AddRange(arguments.Select(value => new NpgsqlParameter { Value = value }).ToArray());
        return await command.ExecuteScalarAsync(cancellation) is T result ? result : default;
    }

    /// <summary>Lists the services' tables whose row of <c>pg_class</c> meets a condition, as schema.table.</summary>
    public async Task<string[]> ListTablesAsync(string condition) => await ReadAsync<string[]>(
        $"""
        select array_agg(format('%I.%I', nspname, relname) order by nspname, relname)
        from pg_class join pg_namespace on pg_namespace.oid = relnamespace
        where relkind in ('r', 'p') and nspname = any($1) and {condition}
        """,
        [Schemas]) ?? [];

    /// <summary>Lists the tables that their service has marked with a comment.</summary>
    public Task<string[]> ListMarkedTablesAsync(string comment) =>
        ListTablesAsync($"obj_description(pg_class.oid, 'pg_class') = '{comment}'");

    /// <summary>Lists the services' roles that are connected to an installation's database, or returns null.</summary>
    public async Task<string?> FindServicesAsync(InstallationIdentity own)
    {
        const int MaxChecks = 10;
        const string Sql = """
            select string_agg(distinct usename, ', ') from pg_stat_activity where datname = $1 and usename = any($2)
            """;

        // The connections of a service that has just stopped take a moment to end.
        var roles = own.Owners.Select(owner => owner.Role).ToArray();
        for (var check = 1; await ReadAsync<string>(Sql, own.Database, roles) is { } connected; check++)
        {
            if (check == MaxChecks)
            {
                return connected;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellation);
        }

        return null;
    }

    public ValueTask DisposeAsync() => connection.DisposeAsync();
}

using Ecom.Cli.Services;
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
        var session = new DatabaseSession(new NpgsqlConnection(settings.ConnectionString), cancellation);
        try
        {
            await session.Connection.OpenAsync(cancellation);
            await session.RunAsync("set statement_timeout = 0; set idle_in_transaction_session_timeout = 0");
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

    public ValueTask DisposeAsync() => connection.DisposeAsync();
}

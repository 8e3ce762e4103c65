using Dapper;
using Npgsql;

namespace Ecom.IntegrationTests.Lending;

/// <summary>Returns a service's tables and sequences to the state in which its migrations left them.</summary>
internal static class ServiceTables
{
    // Two tables describe the server, and belong to the connections that stay open.
    private const string Tables = """
        pg_class where relnamespace = current_schema()::regnamespace and relkind = 'r'
            and relname not in ('cursor_server', 'table_changes') and pg_relation_size(oid) > 0
        """;

    /// <summary>Returns the statements that write the present rows and positions of sequences again.</summary>
    public static async Task<string> DumpAsync(string database)
    {
        await using var connection = new NpgsqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
        var tables = await connection.QueryAsync<string>($"select oid::regclass::text from {Tables} order by oid");
        var inserts = tables.Select(table => $"""
            select format(
                'insert into {table} overriding system value select * from unnest(%L::{table}[])', array_agg(t))
            from {table} t having count(*) > 0 union all
            """);
        return string.Join(';', await connection.QueryAsync<string>($"""
            {string.Join('\n', inserts)}
            select format(
                'select setval(%L, %s, %L)', sequencename, coalesce(last_value, start_value), last_value notnull)
            from pg_sequences where schemaname = current_schema()
            """));
    }

    public static async Task RestoreAsync(NpgsqlDataSource database, string dump)
    {
        await using var connection = await database.OpenConnectionAsync();
        var used = await connection.QueryAsync<string>($"select oid::regclass::text from {Tables}");
        await connection.ExecuteAsync($"truncate {string.Join(',', used)} cascade; {dump}");
    }

    /// <summary>Returns a text that changes when a column, constraint or trigger is added or dropped.</summary>
    public static async Task<string> DescribeAsync(NpgsqlDataSource database)
    {
        await using var connection = await database.OpenConnectionAsync();
        return await connection.QuerySingleAsync<string>("""
            select string_agg((oid, relname, relnatts, relchecks)::text, '' order by oid)
                || (select count(*) from pg_attribute where attisdropped)
                || (select string_agg((oid, tgenabled)::text, '' order by oid) from pg_trigger)
            from pg_class where relnamespace = current_schema()::regnamespace
            """);
    }
}

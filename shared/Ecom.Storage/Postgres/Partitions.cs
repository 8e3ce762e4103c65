using System.Globalization;
using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Adds and drops partitions of a table that is partitioned by time, while it is in use.</summary>
public static class Partitions
{
    private const int TimeoutSeconds = 300;

    /// <summary>Adds the table <c>parent_suffix</c> unless it exists.</summary>
    /// <remarks>
    /// It is created on its own and then attached. <c>create table … partition of</c> would wait for every reader of
    /// the parent, such as a backup, and all writers would wait behind it.
    /// </remarks>
    /// <param name="database">The service's database.</param>
    /// <param name="parent">The partitioned table, in lower case.</param>
    /// <param name="suffix">Digits and underscores.</param>
    /// <param name="from">The first day (UTC).</param>
    /// <param name="to">The day after the last.</param>
    /// <param name="cancellation">Cancels the operation without leaving a partial table.</param>
    public static async Task AddAsync(
        NpgsqlDataSource database,
        string parent,
        string suffix,
        DateOnly from,
        DateOnly to,
        CancellationToken cancellation)
    {
        const string Lock = "select pg_advisory_xact_lock(hashtext(current_schema() || '.' || @name))";
        const string Exists = """
            select exists (
                select from pg_class where relnamespace = current_schema()::regnamespace and relname = @name::name)
            """;

        // Names and bounds cannot be parameters.
        var name = $"{parent}_{suffix}";
        var create = string.Create(CultureInfo.InvariantCulture, $"""
            create table {name} (like {parent} including all excluding identity excluding indexes);
            alter table {parent} attach partition {name} for values from ('{from:O} 00:00+00') to ('{to:O} 00:00+00')
            """);

        await using var connection = await database.OpenConnectionAsync(cancellation);
        if (await connection.QuerySingleAsync<bool>(Exists, new { name }, cancellation))
        {
            return;
        }

        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(Lock, new { name }, cancellation);
        if (!await connection.QuerySingleAsync<bool>(Exists, new { name }, cancellation))
        {
            await connection.ExecuteAsync(create, null, cancellation);
        }

        await transaction.CommitAsync(cancellation);
    }

    /// <summary>
    /// Drops tables named <c>parent_suffix</c> in name order. Each is first detached concurrently, so that readers and
    /// writers of the parent are not blocked. The next call finishes an interrupted detach.
    /// </summary>
    /// <param name="database">The service's database. The tables are in its own schema.</param>
    /// <param name="parent">The partitioned table, in lower case.</param>
    /// <param name="isDue">Returns whether the table with a given suffix should be dropped.</param>
    /// <param name="cancellation">Stops between two steps.</param>
    /// <returns>The names of the tables dropped.</returns>
    public static async Task<IReadOnlyList<string>> DropAsync(
        NpgsqlDataSource database, string parent, Func<string, bool> isDue, CancellationToken cancellation)
    {
        const string Sql = """
            select c.relname as name, i.inhrelid is not null as is_attached,
                coalesce(i.inhdetachpending, false) as is_detaching
            from pg_class c
            left join pg_inherits i on i.inhrelid = c.oid
            where c.relnamespace = current_schema()::regnamespace and c.relkind = 'r'
                and starts_with(c.relname, @Prefix)
            order by c.relname
            """;

        var prefix = parent + "_";
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var tables = await connection.QueryAsync<(string Name, bool IsAttached, bool IsDetaching)>(
            Sql, new { Prefix = prefix }, cancellation);
        var due = tables.Where(table => isDue(table.Name[prefix.Length..])).ToArray();

        // Table names cannot be parameters. These come from the system catalogue and are the parent's name followed by
        // digits.
        Task<int> Run(string sql) => connection.ExecuteAsync(sql, null, cancellation, timeoutSeconds: TimeoutSeconds);
        foreach (var table in due)
        {
            try
            {
                if (table.IsDetaching)
                {
                    await FinishDetachingAsync(connection, parent, table.Name, cancellation);
                }
                else if (table.IsAttached)
                {
                    await Run($"alter table {parent} detach partition \"{table.Name}\" concurrently");
                }

                await Run($"drop table \"{table.Name}\"");
            }
            catch (PostgresException gone) when (gone.SqlState == PostgresErrorCodes.UndefinedTable)
            {
                // Another replica dropped it first.
            }
        }

        return [.. due.Select(table => table.Name)];
    }

    // Fails instead of waiting for a backup. Waiting would block new partitions, and a parallel pg_dump aborts when
    // another session waits for one of its tables.
    private static async Task FinishDetachingAsync(
        NpgsqlConnection connection, string parent, string name, CancellationToken cancellation)
    {
        var sql = $"""
            set local lock_timeout = '5s';
            lock table "{name}" nowait;
            alter table {parent} detach partition "{name}" finalize
            """;

        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(sql, null, cancellation);
        await transaction.CommitAsync(cancellation);
    }
}

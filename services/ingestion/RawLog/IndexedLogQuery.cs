using System.Data.Common;
using Dapper;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.RawLog;

/// <summary>Runs statements that find rows of the raw log by an index.</summary>
/// <remarks>
/// The log has one partition per day. Planning a statement over a year of partitions takes much longer than running it,
/// so each is planned once. The plan must follow the index order even if the log was empty at planning time, and its
/// high cost estimates must not trigger JIT compilation.
/// </remarks>
internal static class IndexedLogQuery
{
    /// <summary>All rows of one statement. Later statements of the transaction are planned as usual.</summary>
    public static async Task<List<T>> QueryLogAsync<T>(
        this DbConnection connection, string sql, object arguments, CancellationToken cancellation)
    {
        await using var results = await connection.QueryMultipleAsync(
            $"""
            select {Planner.OnePlan}, set_config('enable_sort', 'off', true), set_config('jit', 'off', true);
            {sql};
            select {Planner.UsualPlans}, set_config('enable_sort', null, true), set_config('jit', null, true)
            """,
            arguments,
            cancellation);
        await results.ReadAsync();
        var rows = await results.ReadAsync<T>();
        await results.ReadAsync();
        return rows.AsList();
    }

    /// <summary>All rows of one statement, which gets its own connection.</summary>
    public static async Task<List<T>> QueryLogAsync<T>(
        this NpgsqlDataSource database, string sql, object arguments, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await connection.QueryLogAsync<T>(sql, arguments, cancellation);
    }
}

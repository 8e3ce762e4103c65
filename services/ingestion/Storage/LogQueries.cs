using System.Data.Common;
using Dapper;
using Ecom.ServiceDefaults.Storage;

namespace Ecom.Ingestion.Storage;

/// <summary>Runs statements that find rows of the raw log by an index.</summary>
/// <remarks>
/// The log has a partition a day. Planning a statement for a year of them takes much longer than running it, so
/// each is planned once. Such a plan must follow the order of the index even if the log was empty when it was made, and
/// its high estimates must not make the server compile it.
/// </remarks>
internal static class LogQueries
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
}

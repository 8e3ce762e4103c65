using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Api;

/// <summary>Runs list queries that have many optional filters, of which few are used at a time.</summary>
internal static class FilteredListQuery
{
    /// <summary>Returns all rows of a statement, which is always planned for its actual arguments.</summary>
    /// <remarks>
    /// Otherwise PostgreSQL may switch to a generic plan after a few calls. That plan cannot know that few alerts are
    /// open, and reads all the closed ones first. JIT compilation would take longer than these statements run.
    /// </remarks>
    public static async Task<IReadOnlyList<T>> ReadFilteredAsync<T>(
        this NpgsqlDataSource database, string sql, object arguments, CancellationToken cancellation)
    {
        const string ForceCustomPlan =
            "select set_config('plan_cache_mode', 'force_custom_plan', true), set_config('jit', 'off', true)";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var read = await connection.QueryMultipleAsync(
            $"{ForceCustomPlan}; {sql}", arguments, cancellation);
        await read.ReadAsync();
        return [.. await read.ReadAsync<T>()];
    }

    /// <summary>Returns the page that the arguments offset and limit select, and the number of all rows.</summary>
    public static async Task<(IReadOnlyList<T> Items, long Total)> ReadPageAsync<T>(
        this NpgsqlDataSource database,
        string columns,
        string matching,
        string order,
        object arguments,
        CancellationToken cancellation)
    {
        var items = await database.ReadFilteredAsync<T>(
            $"select {columns} {matching} order by {order} offset @offset limit @limit", arguments, cancellation);
        var total = await database.ReadFilteredAsync<long>($"select count(*) {matching}", arguments, cancellation);
        return (items, total[0]);
    }
}

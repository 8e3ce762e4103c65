using Npgsql;

namespace Ecom.Cli.Verify;

/// <summary>Finds out whether orders have expired from ingestion's log.</summary>
internal static class LogExpiryQuery
{
    /// <summary>Returns the oldest UTC day of the log if an order was received before it, and otherwise null.</summary>
    public static async Task<DateOnly?> FindFirstDayAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        // An order's key outlives the log, and its event id starts with the time of receipt (UUID version 7).
        const string Sql = """
            select first_day
            from (
                select min(to_date(substring(inhrelid::regclass::text from '[0-9]{8}$'), 'YYYYMMDD')) as first_day
                from pg_inherits where inhparent = 'events'::regclass) kept
            where (select min(event_id::text collate "C")::uuid from order_keys)
                < rpad(lpad(to_hex(extract(epoch from first_day)::bigint * 1000), 12, '0'), 32, '0')::uuid
            """;

        await using var command = database.CreateCommand(Sql);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        return await reader.ReadAsync(cancellation) ? await reader.GetFieldValueAsync<DateOnly>(0, cancellation) : null;
    }
}

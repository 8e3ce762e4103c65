using System.Globalization;
using Npgsql;

namespace Ecom.Ingestion.RawLog;

/// <summary>Reads the raw log in an order that concurrent writers cannot disturb.</summary>
/// <remarks>
/// Transactions can commit out of order, so positions alone have gaps that fill in after a reader has passed. All
/// transactions older than the oldest running one have finished. Rows are read only up to that point, ordered by
/// (transaction, position), so no row can later appear before the cursor.
/// </remarks>
internal sealed class LogReader(NpgsqlDataSource database)
{
    private const string After = "(transaction_id, position) > (@TransactionId::text::xid8, @Position)";

    // Orders by the table's column, which is indexed, and not by the output column of the same name.
    private const string InOrder = "order by events.transaction_id, events.position";

    /// <summary>Reads up to <paramref name="limit"/> rows after a cursor.</summary>
    /// <remarks>
    /// Rows that the filter excludes are returned without a body, so a page never scans more rows than its limit.
    /// </remarks>
    public async Task<List<LogRow>> ReadAsync(
        LogCursor after, int limit, CancellationToken cancellation, LogFilter? filter = null)
    {
        const string Sql = $"""
            select transaction_id::text::bigint, position, kind, bus_message_id, link_message_id,
                case when kind <> all(case when customer_id is null then @WithoutAnonymous else @Without end)
                    then body end as body,
                case when 'CustomerIdentified' <> all(@Without) then link_body end as link_body
            from events
            where {After} and transaction_id < (select log_transaction(pg_snapshot_xmin(pg_current_snapshot())))
            {InOrder}
            limit @limit
            """;

        filter ??= new LogFilter([], []);
        return await database.QueryLogAsync<LogRow>(
            Sql,
            new { after.TransactionId, after.Position, limit, filter.Without, filter.WithoutAnonymous },
            cancellation);
    }

    /// <summary>
    /// Returns whether committed rows exist after a cursor, including those that an older transaction still holds back.
    /// </summary>
    public async Task<bool> HasMoreAsync(LogCursor after, CancellationToken cancellation)
    {
        const string Sql = $"select position from events where {After} {InOrder} limit 1";

        return await database.QueryLogAsync<long>(Sql, new { after.TransactionId, after.Position }, cancellation)
            is not [];
    }
}

/// <summary>The event kinds to exclude from a read of the log.</summary>
/// <param name="Without">The kinds to exclude for events with a customer.</param>
/// <param name="WithoutAnonymous">The kinds to exclude for anonymous events.</param>
internal sealed record LogFilter(string[] Without, string[] WithoutAnonymous);

/// <summary>A row read from the raw log.</summary>
internal sealed record LogRow
{
    public required long TransactionId { get; init; }

    public required long Position { get; init; }

    public LogCursor Cursor => new(TransactionId, Position);

    public required string Kind { get; init; }

    public required Guid BusMessageId { get; init; }

    /// <summary>The contract message, or one of its interactions, as JSON. Null if the filter excludes it.</summary>
    public required string? Body { get; init; }

    public required Guid? LinkMessageId { get; init; }

    public required string? LinkBody { get; init; }
}

/// <summary>A position in the log, just after a row.</summary>
internal readonly record struct LogCursor(long TransactionId, long Position)
{
    /// <summary>Parses "transaction-position", or returns null. No text means the start of the log.</summary>
    public static LogCursor? Parse(string? text) =>
        string.IsNullOrEmpty(text) ? default(LogCursor)
        : text.Split('-') is [var first, var second]
            && long.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var transaction)
            && long.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var position)
            ? new LogCursor(transaction, position)
        : null;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{TransactionId}-{Position}");
}

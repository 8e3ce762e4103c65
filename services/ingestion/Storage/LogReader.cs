using System.Globalization;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>Reads the raw log in an order that concurrent writers cannot disturb.</summary>
/// <remarks>
/// A transaction may commit after one that began later, so positions alone have gaps that fill up behind a reader.
/// Transaction ids below the oldest one that still runs are all over: rows are read up to there, ordered by
/// (transaction, position), and nothing can appear behind the cursor.
/// </remarks>
internal sealed class LogReader(NpgsqlDataSource database)
{
    private const string After = "(transaction_id, position) > (@TransactionId::text::xid8, @Position)";

    // By the column, not by the number of the same name that is answered: only the column has an index.
    private const string InOrder = "order by events.transaction_id, events.position";

    /// <summary>Rows after a cursor, at most <paramref name="limit"/>.</summary>
    /// <remarks>What a filter leaves out comes without a body, so a page reads no more than its limit.</remarks>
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

        await using var connection = await database.OpenConnectionAsync(cancellation);
        filter ??= new LogFilter([], []);
        return await connection.QueryLogAsync<LogRow>(
            Sql,
            new { after.TransactionId, after.Position, limit, filter.Without, filter.WithoutAnonymous },
            cancellation);
    }

    /// <summary>
    /// Whether committed rows lie behind a cursor, also those that an older transaction still holds back.
    /// </summary>
    public async Task<bool> HasMoreAsync(LogCursor after, CancellationToken cancellation)
    {
        const string Sql = $"select position from events where {After} {InOrder} limit 1";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await connection.QueryLogAsync<long>(Sql, new { after.TransactionId, after.Position }, cancellation)
            is not [];
    }
}

/// <summary>What a reader of the log does not want.</summary>
/// <param name="Without">Kinds that are left out of customers' events.</param>
/// <param name="WithoutAnonymous">Kinds that are left out of all other events.</param>
internal sealed record LogFilter(string[] Without, string[] WithoutAnonymous);

/// <summary>A row of the raw log as it is given out again.</summary>
internal sealed record LogRow
{
    public required long TransactionId { get; init; }

    public required long Position { get; init; }

    public LogCursor Cursor => new(TransactionId, Position);

    public required string Kind { get; init; }

    public required Guid BusMessageId { get; init; }

    /// <summary>The contract message as JSON, or one interaction of it; null if it is left out.</summary>
    public required string? Body { get; init; }

    public required Guid? LinkMessageId { get; init; }

    public required string? LinkBody { get; init; }
}

/// <summary>A place in the log, after a row.</summary>
internal readonly record struct LogCursor(long TransactionId, long Position)
{
    /// <summary>Reads "transaction-position"; null text is the beginning, other text is not a cursor.</summary>
    public static bool TryParse(string? text, out LogCursor cursor)
    {
        cursor = default;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        var parts = text.Split('-');
        if (parts.Length == 2
            && long.TryParse(parts[0], NumberStyles.None, CultureInfo.InvariantCulture, out var transaction)
            && long.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out var position))
        {
            cursor = new LogCursor(transaction, position);
            return true;
        }

        return false;
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{TransactionId}-{Position}");
}

using Ecom.Api.Messaging;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Messaging.Failures;

/// <summary>The store of failed messages: table <c>parked_messages</c>.</summary>
internal sealed class ParkedMessages(NpgsqlDataSource database, TimeProvider clock)
{
    // The batch size for replays. Rows stay locked while they are published, and a crash duplicates at most one batch.
    private const int BatchSize = 50;

    private const string IsSelected = """
        (@Queue::text is null or queue = @Queue)
        and (@Type::text is null or message_type = @Type or message_type like '%.' || @Type)
        """;

    /// <summary>Stores a message. If it is already parked, its row is updated with the latest failure.</summary>
    public async Task AddAsync(ParkedMessage message, CancellationToken cancellation)
    {
        const string Sql = """
            insert into parked_messages (id, queue, message_key, message_id, correlation_id, message_type,
                content_type, headers, body, fault_type, fault_message, fault_stack, attempts, first_failed_at,
                last_failed_at, trace_id)
            values (@Id, @Queue, @MessageKey, @MessageId, @CorrelationId, @MessageType,
                @ContentType, @Headers::jsonb, @Body, @FaultType, @FaultMessage, @FaultStack, @Attempts, @FirstFailedAt,
                @LastFailedAt, @TraceId)
            on conflict (queue, message_key) where state = 'parked' do update
            set fault_type = excluded.fault_type, fault_message = excluded.fault_message,
                fault_stack = excluded.fault_stack, attempts = excluded.attempts,
                last_failed_at = excluded.last_failed_at
            """;

        await database.ExecuteAsync(Sql, message, cancellation);
    }

    /// <summary>Lists messages without their bodies, newest first.</summary>
    /// <param name="filter">Selects the messages.</param>
    /// <param name="before">Only messages before this position are returned. Null starts with the newest.</param>
    /// <param name="limit">The maximum number of rows.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public async Task<IReadOnlyList<ParkedMessage>> ListAsync(
        ParkedFilter filter, long? before, int limit, CancellationToken cancellation)
    {
        const string Sql = $$"""
            select position, id, queue, message_key, message_id, correlation_id, message_type, content_type,
                '{}' as headers, ''::bytea as body, fault_type, fault_message, null as fault_stack, attempts,
                first_failed_at, last_failed_at, trace_id, state, handled_at, handled_by, handled_reason
            from parked_messages
            where {{IsSelected}} and (@State::text is null or state = @State)
                and (@before::bigint is null or position < @before)
            order by position desc
            limit @limit
            """;

        return await database.QueryAsync<ParkedMessage>(
            Sql, new { filter.Queue, filter.Type, filter.State, before, limit }, cancellation);
    }

    /// <summary>Counts messages by queue and exception type, most frequent first.</summary>
    public async Task<IReadOnlyList<ParkedCount>> CountAsync(ParkedFilter filter, CancellationToken cancellation)
    {
        const string Sql = $"""
            select queue, fault_type as fault, count(*) as messages
            from parked_messages
            where {IsSelected} and (@State::text is null or state = @State)
            group by queue, fault_type
            order by count(*) desc, queue, fault_type
            """;

        return await database.QueryAsync<ParkedCount>(Sql, filter, cancellation);
    }

    /// <summary>Returns the complete message with this id, or null if there is none.</summary>
    public async Task<ParkedMessage?> FindAsync(Guid id, CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<ParkedMessage>(
            "select * from parked_messages where id = @id", new { id }, cancellation);
    }

    /// <summary>
    /// Passes one message in any state to <paramref name="publish"/> and marks it as replayed. A crash in between
    /// leaves it unchanged.
    /// </summary>
    /// <returns>False if no message has this id.</returns>
    public async Task<bool> ReplayAsync(
        Guid id, string by, Func<ParkedMessage, Task> publish, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var row = await connection.QuerySingleOrDefaultAsync<ParkedMessage>(
            "select * from parked_messages where id = @id for update", new { id }, cancellation);
        if (row is null)
        {
            return false;
        }

        await publish(row);
        await MarkReplayedAsync(connection, [row], by, cancellation);
        await AuditAsync(connection, id, row.State, ParkedMessage.Replayed, null, cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>
    /// Passes parked messages to <paramref name="publish"/> in batches, oldest first, and marks them as replayed. A
    /// crash leaves the current batch unchanged.
    /// </summary>
    /// <returns>The number of messages replayed, excluding those that a concurrent call is replaying.</returns>
    public async Task<int> ReplayAsync(
        ParkedFilter filter,
        int limit,
        string by,
        Func<ParkedMessage, Task> publish,
        CancellationToken cancellation)
    {
        const string Claim = $"""
            select * from parked_messages
            where state = 'parked' and position <= @newest and {IsSelected}
            order by position
            limit @max
            for update skip locked
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);

        // A message that fails again immediately gets a new position. Without this bound it would be replayed in a
        // loop.
        var newest = await connection.ExecuteScalarAsync<long>(
            "select coalesce(max(position), 0) from parked_messages", null, cancellation);
        for (var replayed = 0; ;)
        {
            var max = Math.Min(BatchSize, limit - replayed);
            await using var transaction = await connection.BeginTransactionAsync(cancellation);
            var rows = await connection.QueryAsync<ParkedMessage>(
                Claim, new { filter.Queue, filter.Type, newest, max }, cancellation);
            foreach (var row in rows)
            {
                await publish(row);
            }

            await MarkReplayedAsync(connection, rows, by, cancellation);
            await AuditAsync(connection, rows.Select(row => row.Queue), ParkedMessage.Replayed, null, cancellation);
            await transaction.CommitAsync(cancellation);
            replayed += rows.Count;
            if (rows.Count < max || replayed == limit)
            {
                return replayed;
            }
        }
    }

    /// <summary>Discards one parked message.</summary>
    /// <returns>False if no message has this id or it is no longer parked.</returns>
    public async Task<bool> DiscardAsync(Guid id, string by, string reason, CancellationToken cancellation)
    {
        const string Sql = """
            update parked_messages
            set state = 'discarded', handled_at = @now, handled_by = @by, handled_reason = @reason
            where id = @id and state = 'parked'
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, new { id, by, reason, now = clock.GetUtcNow() }, cancellation) == 0)
        {
            return false;
        }

        await AuditAsync(connection, id, ParkedMessage.Parked, ParkedMessage.Discarded, reason, cancellation);
        await connection.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Discards parked messages, oldest first.</summary>
    /// <returns>The number of messages discarded.</returns>
    public async Task<int> DiscardAsync(
        ParkedFilter filter, int limit, string by, string reason, CancellationToken cancellation)
    {
        const string Sql = $"""
            update parked_messages
            set state = 'discarded', handled_at = @now, handled_by = @by, handled_reason = @reason
            where position = any(array(
                select position from parked_messages
                where state = 'parked' and {IsSelected}
                order by position
                limit @limit
                for update skip locked))
            returning queue
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var queues = await connection.QueryAsync<string>(
            Sql, new { filter.Queue, filter.Type, limit, by, reason, now = clock.GetUtcNow() }, cancellation);
        await AuditAsync(connection, queues, ParkedMessage.Discarded, reason, cancellation);
        await connection.CommitAsync(cancellation);
        return queues.Count;
    }

    private static Task AuditAsync(
        NpgsqlConnection connection, Guid id, string from, string to, string? reason, CancellationToken cancellation) =>
        connection.AuditAsync($"failed-message:{id}", new { State = from }, new { State = to }, cancellation, reason);

    // Many messages leave one record for each of their queues.
    private static async Task AuditAsync(
        NpgsqlConnection connection,
        IEnumerable<string> queues,
        string state,
        string? reason,
        CancellationToken cancellation)
    {
        foreach (var (queue, messages) in queues.CountBy(queue => queue))
        {
            await connection.AuditAsync(
                $"queue:{queue}", new { State = ParkedMessage.Parked }, new { state, messages }, cancellation, reason);
        }
    }

    private async Task MarkReplayedAsync(
        NpgsqlConnection connection, IReadOnlyList<ParkedMessage> rows, string by, CancellationToken cancellation)
    {
        const string Sql = """
            update parked_messages
            set state = 'replayed', handled_at = @now, handled_by = @by, handled_reason = null
            where position = any(@Positions)
            """;

        await connection.ExecuteAsync(
            Sql,
            new { by, now = clock.GetUtcNow(), Positions = rows.Select(row => row.Position).ToArray() },
            cancellation);
    }
}

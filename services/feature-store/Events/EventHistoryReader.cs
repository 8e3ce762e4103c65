using System.Runtime.CompilerServices;
using Ecom.Features;
using Ecom.Storage.Postgres;
using Npgsql;
using NpgsqlTypes;

namespace Ecom.FeatureStore.Events;

/// <summary>Streams the event history.</summary>
internal sealed class EventHistoryReader(NpgsqlDataSource database)
{
    private const string IsWanted = "kind = any($1) and (at >= $2 or kind = 'CustomerIdentified')";

    /// <summary>Streams the events of the given kinds in a time range, ordered by time, id and line.</summary>
    /// <param name="kinds">The event kinds.</param>
    /// <param name="from">The start of the range, inclusive. Identifications are included regardless of it.</param>
    /// <param name="before">The end of the range, exclusive.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public async IAsyncEnumerable<ShopEvent> EventsAsync(
        IEnumerable<ShopEventKind> kinds,
        DateTimeOffset from,
        DateTimeOffset before,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        var sql = $"""
            select {EventRow.Columns}
            from shop_events
            where {IsWanted} and at < $3
            order by at, id, line
            """;

        await using var connection = await database.OpenSlowReaderAsync(cancellation);
        await using var command = Bind(new NpgsqlCommand(sql, connection), kinds, from);
        command.Parameters.Add(new() { Value = before.UtcDateTime, NpgsqlDbType = NpgsqlDbType.TimestampTz });
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            yield return EventRow.Read(row);
        }
    }

    /// <summary>Waits until every transaction that was writing events when this was called has ended.</summary>
    public async Task AwaitWritersAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await WriterLockStore.AcquireExclusiveAsync(connection, cancellation);
    }

    /// <summary>Counts the events that <see cref="MessagesAsync"/> returns.</summary>
    public async Task<long> CountAsync(
        IEnumerable<ShopEventKind> kinds, DateTimeOffset from, CancellationToken cancellation)
    {
        await using var command = Bind(
            database.CreateCommand($"select count(*) from shop_events where {IsWanted}"), kinds, from);
        return (long)(await command.ExecuteScalarAsync(cancellation))!;
    }

    /// <summary>Returns whether an order has changed since a position.</summary>
    public Task<bool> HasChangedOrdersAsync(long position, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<bool>(
            "select exists (select from changed_orders where position >= @position)", new { position }, cancellation);

    /// <summary>Streams the messages recorded since a position, in no particular order.</summary>
    public async IAsyncEnumerable<RecordedMessage> MessagesSinceAsync(
        long position, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var sql = $"""
            select {EventRow.Columns}
            from shop_events
            where position >= $1
            order by message_id, at, id, line
            """;

        await using var connection = await database.OpenSlowReaderAsync(cancellation);
        var command = new NpgsqlCommand(sql, connection);
        command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = position });
        await foreach (var message in GroupMessagesAsync(command, cancellation))
        {
            yield return message;
        }
    }

    /// <summary>Streams history as messages, ordered by id.</summary>
    /// <remarks>
    /// It reads in pages and holds nothing open in between. One long query would sort all history first and block
    /// vacuuming of every table until it ends. Events recorded in the meantime may be included.
    /// </remarks>
    /// <param name="kinds">The kinds of events.</param>
    /// <param name="from">The earliest event time, inclusive. Identifications are included regardless of it.</param>
    /// <param name="after">The message id to continue after, or an empty id to start at the beginning.</param>
    /// <param name="page">The number of events per page. The last message of a page is always read completely.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public async IAsyncEnumerable<RecordedMessage> MessagesAsync(
        IEnumerable<ShopEventKind> kinds,
        DateTimeOffset from,
        Guid after,
        int page,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        const string Last = "select message_id from shop_events order by message_id desc limit 1";
        const string EndOfPage = """
            select least(@last, (
                select message_id from shop_events where message_id > @after order by message_id offset @page limit 1))
            """;

        // "is true" stops the planner from using the index on kinds, which would be scanned in full for each page.
        var sql = $"""
            select {EventRow.Columns}
            from shop_events
            where ({IsWanted}) is true and message_id > $3 and message_id <= $4
            order by message_id
            """;

        var last = await database.ExecuteScalarAsync<Guid?>(Last, null, cancellation) ?? after;
        while (after != last)
        {
            var end = await database.ExecuteScalarAsync<Guid>(EndOfPage, new { after, last, page }, cancellation);
            var command = Bind(database.CreateCommand(sql), kinds, from);
            command.Parameters.Add(new NpgsqlParameter<Guid> { TypedValue = after });
            command.Parameters.Add(new NpgsqlParameter<Guid> { TypedValue = end });
            foreach (var message in await GroupMessagesAsync(command, cancellation).ToListAsync(cancellation))
            {
                yield return message;
            }

            after = end;
        }
    }

    /// <summary>Streams the messages of the given entities of one kind, in the open transaction.</summary>
    public static IAsyncEnumerable<RecordedMessage> EntityMessagesAsync(
        NpgsqlConnection connection, EntityKind kind, IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        // The features of devices and addresses count only payments, so their indexes hold nothing else.
        var onlyPayments = kind is EntityKind.Device or EntityKind.Ip ? "and kind = 'PaymentAttempted'" : "";
        var command = new NpgsqlCommand(
            $"""
            select {EventRow.Columns}
            from shop_events
            where {EventRow.GetColumn(kind)} = any($1) {onlyPayments}
            order by message_id, at, id, line
            """,
            connection);
        command.Parameters.Add(new() { Value = ids.ToArray() });
        return GroupMessagesAsync(command, cancellation);
    }

    /// <summary>The ids of all entities of a kind that had an event before an instant, in order.</summary>
    public async Task<IReadOnlyList<string>> EntitiesAsync(
        EntityKind kind, DateTimeOffset before, CancellationToken cancellation)
    {
        var column = EventRow.GetColumn(kind);
        var sql = $"""
            select distinct {column}
            from shop_events
            where {column} is not null and at < @Before
            order by {column}
            """;

        return await database.QueryAsync<string>(
            sql, new { Before = before.UtcDateTime }, cancellation, timeoutSeconds: 0);
    }

    /// <summary>Returns a limited number of recently seen entities of a kind.</summary>
    public async Task<IReadOnlyList<string>> NewestEntitiesAsync(
        EntityKind kind, int count, CancellationToken cancellation)
    {
        var column = EventRow.GetColumn(kind);
        var sql = $"""
            select distinct id
            from (select {column} as id from shop_events where {column} is not null order by at desc limit 20000) newest
            order by id
            limit @count
            """;

        return await database.QueryAsync<string>(sql, new { count }, cancellation);
    }

    /// <summary>Returns when the newest event of each kind happened, and when it was recorded here.</summary>
    public Task<List<(string Kind, DateTime EventAt, DateTime RecordedAt)>> FreshnessAsync(
        CancellationToken cancellation)
    {
        const string Sql = """
            select kinds.kind, newest.at as event_at, newest.recorded_at
            from unnest(@Kinds) as kinds (kind)
            cross join lateral (
                select at, recorded_at
                from shop_events
                where shop_events.kind = kinds.kind
                order by at desc
                limit 1) newest
            order by kinds.kind
            """;

        return database.QueryAsync<(string, DateTime, DateTime)>(
            Sql, new { Kinds = Enum.GetNames<ShopEventKind>() }, cancellation);
    }

    private static NpgsqlCommand Bind(NpgsqlCommand command, IEnumerable<ShopEventKind> kinds, DateTimeOffset from)
    {
        command.CommandTimeout = 0;
        command.Parameters.Add(new() { Value = kinds.Select(kind => kind.ToString()).ToArray() });
        command.Parameters.Add(new() { Value = from.UtcDateTime, NpgsqlDbType = NpgsqlDbType.TimestampTz });
        return command;
    }

    /// <summary>Runs a command whose rows are ordered by message, and disposes of it.</summary>
    public static async IAsyncEnumerable<RecordedMessage> GroupMessagesAsync(
        NpgsqlCommand query, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var command = query;
        command.CommandTimeout = 0;
        await using var row = await command.ExecuteReaderAsync(cancellation);
        Guid? messageId = null;
        var events = new List<ShopEvent>();
        while (await row.ReadAsync(cancellation))
        {
            var next = EventRow.MessageId(row);
            if (messageId is { } finished && finished != next)
            {
                yield return new RecordedMessage(finished, events);
                events = [];
            }

            messageId = next;
            events.Add(EventRow.Read(row));
        }

        if (messageId is { } last)
        {
            yield return new RecordedMessage(last, events);
        }
    }
}

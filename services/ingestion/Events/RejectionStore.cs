using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Stores rejected events and their reasons in the table <c>rejections</c>, for listing, correction and replay.
/// </summary>
internal sealed class RejectionStore(NpgsqlDataSource database)
{
    /// <summary>Stores a batch's rejected events and lines in the open transaction.</summary>
    public static async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<NewRejection> rejections, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rejections (id, line, event_id, received_at, sent_at, client, message_id, kind, reason, path,
                detail, payload, customer_id, anonymous_id, occurred_at)
            select * from unnest(@Ids, @Lines, @EventIds, @ReceivedAt, @SentAt, @Clients, @MessageIds, @Kinds, @Reasons,
                @Paths, @Details, @Payloads, @Customers, @Anonymous, @OccurredAt)
            """;

        if (rejections.Count == 0)
        {
            return;
        }

        await connection.ExecuteAsync(
            Sql,
            new
            {
                Ids = rejections.Select(r => r.Id).ToArray(),
                Lines = rejections.Select(r => r.IsLine).ToArray(),
                EventIds = rejections.Select(r => r.Event.EventId).ToArray(),
                ReceivedAt = rejections.Select(r => r.Event.ReceivedAt).ToArray(),
                SentAt = rejections.Select(r => r.Event.SentAt?.ToUniversalTime()).ToArray(),
                Clients = rejections.Select(r => r.Event.Client).ToArray(),
                MessageIds = rejections.Select(r => r.Event.MessageId).ToArray(),
                Kinds = rejections.Select(r => r.Event.Kind).ToArray(),
                Reasons = rejections.Select(r => r.Reason).ToArray(),
                Paths = rejections.Select(r => r.Path).ToArray(),
                Details = rejections.Select(r => r.Detail).ToArray(),
                Payloads = rejections.Select(r => r.Payload).ToArray(),
                Customers = rejections.Select(r => r.Event.CustomerId).ToArray(),
                Anonymous = rejections.Select(r => r.Event.AnonymousId).ToArray(),
                OccurredAt = rejections.Select(r => r.Event.OccurredAt.ToUniversalTime()).ToArray(),
            },
            cancellation);
    }

    /// <summary>Lists rejections, newest first.</summary>
    /// <param name="reason">Only this reason; null for all.</param>
    /// <param name="before">Only rejections before this position are returned. Null starts with the newest.</param>
    /// <param name="limit">The maximum number of rows.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public async Task<IReadOnlyList<StoredRejection>> ListAsync(
        string? reason, long? before, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select * from rejections
            where (@reason::text is null or reason = @reason) and (@before::bigint is null or position < @before)
            order by position desc
            limit @limit
            """;

        return await database.QueryAsync<StoredRejection>(Sql, new { reason, before, limit }, cancellation);
    }

    /// <summary>Counts the stored rejected events and lines by reason, most frequent first.</summary>
    public async Task<IReadOnlyList<RejectionCount>> CountAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select reason, count(*) filter (where not line) as events, count(*) filter (where line) as lines,
                count(*) filter (where replayed_at is not null) as replayed, max(received_at) as last_received_at
            from rejections
            group by reason
            order by count(*) desc, reason
            """;

        return await database.QueryAsync<RejectionCount>(Sql, null, cancellation);
    }

    /// <summary>Returns the rejection with this id, or null if there is none.</summary>
    public async Task<StoredRejection?> FindAsync(Guid id, CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<StoredRejection>(
            "select * from rejections where id = @id", new { id }, cancellation);
    }

    /// <summary>Records that a corrected event was accepted.</summary>
    public async Task MarkReplayedAsync(Guid id, Guid eventId, DateTimeOffset at, CancellationToken cancellation)
    {
        const string Sql = "update rejections set replayed_at = @at, replayed_event_id = @eventId where id = @id";

        await database.ExecuteAsync(Sql, new { id, eventId, at }, cancellation);
    }
}

/// <summary>A rejected event or line to store.</summary>
internal sealed record NewRejection(
    Guid Id, bool IsLine, ReadEvent Event, string Reason, string Path, string? Detail, string? Payload);

/// <summary>A row of table rejections.</summary>
internal sealed record StoredRejection
{
    public required long Position { get; init; }

    public required Guid Id { get; init; }

    public required bool Line { get; init; }

    public required Guid EventId { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    public required DateTimeOffset? SentAt { get; init; }

    public required string Client { get; init; }

    public required string MessageId { get; init; }

    public required string Kind { get; init; }

    public required string Reason { get; init; }

    public required string Path { get; init; }

    public required string? Detail { get; init; }

    public required string? Payload { get; init; }

    public required string? CustomerId { get; init; }

    public required string? AnonymousId { get; init; }

    public required DateTimeOffset? ReplayedAt { get; init; }

    public required Guid? ReplayedEventId { get; init; }
}

/// <summary>The number of rejections with one reason.</summary>
internal sealed record RejectionCount
{
    /// <summary>The code of the rejection reason.</summary>
    public required string Reason { get; init; }

    /// <summary>The number of rejected events.</summary>
    public required long Events { get; init; }

    /// <summary>The number of rejected lines.</summary>
    public required long Lines { get; init; }

    /// <summary>The number of rejections that have been replayed.</summary>
    public required long Replayed { get; init; }

    /// <summary>The time of the newest rejection.</summary>
    public required DateTimeOffset LastReceivedAt { get; init; }
}

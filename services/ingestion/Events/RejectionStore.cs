using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Stores rejected events and their reasons in the table <c>rejections</c>, for listing, correction and replay.
/// </summary>
internal sealed class RejectionStore(NpgsqlDataSource database)
{
    public const string IsOpen = "not line and replayed_at is null and discarded_at is null";

    private const int MaxDiscarded = 100_000;

    /// <summary>The states by which rejections can be listed, with their conditions.</summary>
    public static IReadOnlyDictionary<string, string> States { get; } = new Dictionary<string, string>
    {
        ["open"] = IsOpen,
        ["replayed"] = "replayed_at is not null",
        ["discarded"] = "discarded_at is not null",
        ["line"] = "line",
        ["all"] = "true",
    };

    /// <summary>Stores a batch's rejected events and lines in the open transaction.</summary>
    public static async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<NewRejection> rejections, CancellationToken cancellation)
    {
        const string Sql = """
            insert into rejections (id, line, event_id, received_at, sent_at, client, message_id, kind, reason, path,
                detail, payload, customer_id, anonymous_id, occurred_at, waits_for, parsed)
            select * from unnest(@Ids, @Lines, @EventIds, @ReceivedAt, @SentAt, @Clients, @MessageIds, @Kinds, @Reasons,
                @Paths, @Details, @Payloads, @Customers, @Anonymous, @OccurredAt, @WaitsFor, @Parsed)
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
                MessageIds = rejections.Select(r => r.Event.ShownMessageId).ToArray(),
                Kinds = rejections.Select(r => r.Event.Kind).ToArray(),
                Reasons = rejections.Select(r => r.Reason).ToArray(),
                Paths = rejections.Select(r => r.Path).ToArray(),
                Details = rejections.Select(r => r.Detail).ToArray(),
                Payloads = rejections.Select(r => r.Payload).ToArray(),
                Customers = rejections.Select(r => r.Event.CustomerId).ToArray(),
                Anonymous = rejections.Select(r => r.Event.AnonymousId).ToArray(),
                OccurredAt = rejections.Select(r => r.Event.OccurredAt.ToUniversalTime()).ToArray(),
                WaitsFor = rejections.Select(r => r.Waiting?.WaitsFor).ToArray(),
                Parsed = rejections.Select(r => r.Waiting?.Parsed).ToArray(),
            },
            cancellation);
    }

    /// <summary>Lists rejections, newest first.</summary>
    /// <param name="filter">Selects the rejections.</param>
    /// <param name="before">Only rejections before this position are returned. Null starts with the newest.</param>
    /// <param name="limit">The maximum number of rows.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public async Task<IReadOnlyList<StoredRejection>> ListAsync(
        RejectionFilter filter, long? before, int limit, CancellationToken cancellation)
    {
        var sql = $"""
            select * from rejections
            where (@Reason::text is null or reason = @Reason) and (@before::bigint is null or position < @before)
                and {States[filter.State]}
            order by position desc
            limit @limit offset @Skip
            """;

        return await database.QueryAsync<StoredRejection>(
            sql, new { filter.Reason, filter.Skip, before, limit }, cancellation);
    }

    /// <summary>Counts the stored rejected events and lines by reason, most frequent first.</summary>
    public async Task<IReadOnlyList<RejectionCount>> CountAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select reason, count(*) filter (where not line) as events, count(*) filter (where line) as lines,
                count(replayed_at) as replayed, count(discarded_at) as discarded, max(received_at) as last_received_at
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

    /// <summary>Lists the waiting events whose order has arrived, or whose day has an exchange rate.</summary>
    public async Task<IReadOnlyList<StoredRejection>> ListReadyAsync(
        IReadOnlyDictionary<string, DateOnly> ratesFrom, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select waiting.* from unnest(@keys, @times) as available (key, since)
            cross join lateral (
                select * from rejections where waits_for = key and occurred_at >= since and {IsOpen}
                order by occurred_at limit @limit) as waiting
            order by position
            limit @limit
            """;

        string[] keys = [WaitingEvent.Ready, .. ratesFrom.Keys.Select(currency => WaitingEvent.RatePrefix + currency)];
        DateTime[] times =
            [DateTime.UnixEpoch, .. ratesFrom.Values.Select(day => day.ToDateTime(default, DateTimeKind.Utc))];
        return await database.QueryAsync<StoredRejection>(Sql, new { keys, times, limit }, cancellation);
    }

    /// <summary>Records the results of the replays among a batch's events in the open transaction.</summary>
    public static async Task MarkReplayedAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        IReadOnlyList<EventOutcome> outcomes,
        CancellationToken cancellation)
    {
        const string Sql = """
            update rejections set replayed_at = @At, replayed_event_id = @EventId, discarded_at = null, parsed = null,
                waits_for = case when @IsAutomatic then waits_for end
            where id = @RejectionId
            """;
        const string RejectAgain = """
            update rejections
            set reason = @Reason, path = @Path, detail = @Detail, waits_for = @WaitsFor, parsed = @Parsed
            where id = @RejectionId
            """;

        foreach (var (read, outcome) in events.Zip(outcomes))
        {
            if (read.Replay is not { } replay || (replay.Audit is not null && outcome.Rejection is not null))
            {
                continue;
            }

            await connection.ExecuteAsync(
                outcome.Rejection is null ? Sql : RejectAgain,
                new
                {
                    replay.RejectionId,
                    replay.At,
                    IsAutomatic = replay.Audit is null,
                    outcome.EventId,
                    outcome.Rejection?.Reason,
                    outcome.Rejection?.Path,
                    outcome.Rejection?.Detail,
                    outcome.Waiting?.WaitsFor,
                    outcome.Waiting?.Parsed,
                },
                cancellation);
            if (replay.Audit is not null)
            {
                // The writer runs outside the request. The context ends with this method.
                AuditContext.Current = replay.Audit;
                await connection.AuditAsync(
                    $"rejected-event:{replay.RejectionId}",
                    new { State = replay.WasDiscarded ? "discarded" : "open" },
                    new { State = "replayed", Corrected = replay.IsCorrected },
                    cancellation);
            }
        }
    }

    /// <summary>Discards the open event with an id, or the oldest open events with a reason.</summary>
    /// <returns>The number of events discarded.</returns>
    public async Task<int> DiscardAsync(Guid? id, string? reason, DateTimeOffset at, CancellationToken cancellation)
    {
        var sql = $"""
            update rejections set discarded_at = @at
            where {IsOpen} and position = any(array(
                select position from rejections
                where {IsOpen} and {(id is null ? "reason = @reason" : "id = @id")}
                order by position
                limit @MaxDiscarded))
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var events = await connection.ExecuteAsync(sql, new { id, reason, at, MaxDiscarded }, cancellation);
        if (events > 0)
        {
            await connection.AuditAsync(
                id is null ? $"rejection-reason:{reason}" : $"rejected-event:{id}",
                new { State = "open" },
                new { State = "discarded", Events = id is null ? events : (int?)null },
                cancellation);
        }

        await connection.CommitAsync(cancellation);
        return events;
    }
}

/// <summary>Selects rejections by reason and by one of <see cref="RejectionStore.States"/>.</summary>
internal sealed record RejectionFilter(string? Reason, string State = "all", int Skip = 0);

/// <summary>A rejected event or line to store.</summary>
internal sealed record NewRejection(
    Guid Id, bool IsLine, ReadEvent Event, string Reason, string Path, string? Detail, string? Payload,
    WaitingEvent? Waiting = null);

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

    public required DateTimeOffset? ReplayedAt { get; init; }

    public required Guid? ReplayedEventId { get; init; }

    public required DateTimeOffset? DiscardedAt { get; init; }

    /// <inheritdoc cref="WaitingEvent.WaitsFor"/>
    public string? WaitsFor { get; init; }

    /// <inheritdoc cref="WaitingEvent.Parsed"/>
    public string? Parsed { get; init; }
}

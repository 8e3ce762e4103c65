using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Import.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Vocabulary;
using Ecom.Messaging;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;
using ConsentKey = (string CustomerId, string Purpose);

namespace Ecom.Ingestion.Customers;

/// <summary>
/// Stores the effective grant or withdrawal for each customer and purpose in the table <c>consents</c>.
/// </summary>
internal sealed class ConsentStore(
    NpgsqlDataSource database, Outbox outbox, ErasedIds erased, EventPartitionStore partitions)
{
    // The lock serializes replicas, so that each sees what the others wrote.
    private const string TakeLock = "select pg_advisory_xact_lock(hashtext('consents ' || current_schema()))";

    private const string Columns =
        "customer_id, purpose, granted, at, source, coalesce(earliest_at, at) as bound, published_at";

    /// <summary>
    /// Stores the events' consents in the open transaction. A change in anything but a customer's accepted identify
    /// event is logged and published as a message of its own.
    /// </summary>
    /// <returns>The accepted events, with the consents that their messages must carry.</returns>
    public async Task<ReadEvent[]> ApplyAsync(
        NpgsqlConnection connection,
        ReadEvent[] accepted,
        IEnumerable<ReadEvent> rejected,
        CancellationToken cancellation)
    {
        var events = accepted.Concat(rejected.Select(read => read with { Message = null }))
            .Where(read => read is { Consents.Count: > 0, CustomerId: not null }).ToArray();
        if (events.Length == 0)
        {
            return accepted;
        }

        // Consent banners add withdrawals to every page view, which should not wait for other replicas.
        if (events.Any(IsIdentify))
        {
            await connection.ExecuteAsync(TakeLock, null, cancellation);
        }

        var customers = events.Select(read => read.CustomerId!).Distinct().ToArray();
        var erasedIds = await erased.FindAsync(connection, customers, cancellation);
        var stored = await ReadAsync(connection, customers, cancellation);
        var current = new Dictionary<ConsentKey, ConsentStatement>(stored);
        var rewritten = new Dictionary<Guid, ReadEvent>();
        var separate = new List<LogEntry>();
        foreach (var read in events.Where(read => !erasedIds.Contains(read.CustomerId!)))
        {
            var consents = Apply(read, current);
            if (read.Message is CustomerIdentified identified)
            {
                rewritten[read.EventId] = read with { Message = identified with { Consents = consents } };
            }
            else if (consents.Count > 0)
            {
                separate.Add(NewEntry(read.CustomerId!, consents, read.ReceivedAt, read));
            }
        }

        await WriteAsync(
            connection, [.. current.Where(pair => pair.Value != stored.GetValueOrDefault(pair.Key))], cancellation);
        await PublishAsync(connection, separate, cancellation);
        return Array.ConvertAll(accepted, read => rewritten.GetValueOrDefault(read.EventId, read));
    }

    /// <summary>Returns the statements that would grant or withdraw something, as opposed to repeating it.</summary>
    public async Task<(string CustomerId, ConsentStatement Statement)[]> FindChangesAsync(
        (string CustomerId, ConsentStatement Statement)[] statements, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var stored = await ReadAsync(connection, Array.ConvertAll(statements, one => one.CustomerId), cancellation);
        return Array.FindAll(statements, one =>
            stored.GetValueOrDefault((one.CustomerId, one.Statement.Consent.Purpose)) is var before
            && one.Statement.ApplyTo(before) is { } after
            && (after.Consent.Granted, after.IsUnconfirmed) != (before?.Consent.Granted, before?.IsUnconfirmed));
    }

    /// <summary>Combines the consents of two customers in the open transaction, and publishes their merge.</summary>
    public async Task PublishMergeAsync(
        NpgsqlConnection connection,
        CustomerMerge merge,
        DateTimeOffset at,
        bool backfill,
        CancellationToken cancellation)
    {
        const string Sql = $"delete from consents where customer_id in (@Source, @Target) returning {Columns}";

        var isGuest = DerivedIds.IsTyped(merge.Source);
        var rows = await connection.QueryAsync<Row>(Sql, merge, cancellation);
        var merged = rows.GroupBy(row => row.Purpose, row => row.ToStatement())
            .Select(both => both.Aggregate((one, other) => ConsentStatement.Merge(one, other, isGuest)))
            .OrderBy(one => one.Consent.Purpose, StringComparer.Ordinal).ToList();
        await WriteAsync(
            connection, [.. merged.ToDictionary(one => (merge.Target, one.Consent.Purpose))], cancellation);

        // Unless both have granted it, the result must win in every service.
        var published = merged.ConvertAll(one => rows.Exists(row => row.Purpose == one.Consent.Purpose && !row.Granted)
            ? one.ToPublished()
            : one.Consent);
        var entry = NewEntry(merge.Target, published, at, cause: null);
        var message = (CustomerIdentified)entry.Message with { MergedId = merge.Source, Backfill = backfill };
        await PublishAsync(
            connection, [new(entry.Read with { Backfill = backfill }, message, message.EventId, null)], cancellation);
    }

    /// <summary>Withdraws marketing when the shop has removed an address. It needs the erasure lock.</summary>
    /// <remarks>A blanked customer loses every other grant too.</remarks>
    public async Task WithdrawAsync(
        NpgsqlConnection connection, ShopAccount account, DateTimeOffset now, CancellationToken cancellation)
    {
        var stored = await ReadAsync(connection, [account.Id], cancellation);
        var at = account.UpdatedAt < now ? account.UpdatedAt.Value : now;
        var changes = stored.Values.Select(one => one.Consent).Where(one => one.Granted && account.IsBlank)
            .Select(one => one.Purpose).Union(["marketing"])
            .ToDictionary(purpose => (account.Id, purpose), purpose => new ConsentStatement(
                new Consent { Purpose = purpose, Granted = false, At = at, Source = $"{account.Source}: removed" }, now)
                .ApplyTo(stored.GetValueOrDefault((account.Id, purpose)))!);
        await WriteAsync(connection, [.. changes], cancellation);
        var entry = NewEntry(account.Id, [.. changes.Values.Select(one => one.Consent)], now, cause: null);
        var message = (CustomerIdentified)entry.Message with { DetailsRemoved = account.IsBlank };
        await PublishAsync(connection, [new(entry.Read, message, message.EventId, null)], cancellation);
    }

    public Task<bool> HasUnpublishedAsync(CancellationToken cancellation) => database.ExecuteScalarAsync<bool>(
        "select exists (select from consents where unpublished)", null, cancellation);

    /// <summary>Logs and publishes one batch of the consents that are marked as unpublished.</summary>
    public async Task PublishBatchAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = $"""
            update consents set unpublished = false
            where unpublished and customer_id = any(array(select customer_id from consents where unpublished limit 500))
            returning {Columns}
            """;

        await partitions.EnsureAsync(DateOnly.FromDateTime(now.UtcDateTime), cancellation);
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        await connection.ExecuteAsync(TakeLock, null, cancellation);
        var rows = await connection.QueryAsync<Row>(Sql, null, cancellation);
        var entries = rows.ConvertAll(row =>
            NewEntry(row.CustomerId, [row.ToStatement().ToPublished()], EventClock.ToMicrosecond(now), cause: null));
        await PublishAsync(connection, entries, cancellation);
        await connection.CommitAsync(cancellation);
    }

    private static bool IsIdentify(ReadEvent read) =>
        read.Message is CustomerIdentified || BuyerEmail.IsGuestIdentify(read.Message);

    // Updates the current consents, and returns those to publish.
    private static List<Consent> Apply(ReadEvent read, Dictionary<ConsentKey, ConsentStatement> current)
    {
        var published = new List<Consent>();
        foreach (var provided in read.Consents)
        {
            var key = (read.CustomerId!, provided.Consent.Purpose);
            var before = current.GetValueOrDefault(key);
            if (provided.Reconcile(before) is not { } statement)
            {
                continue;
            }

            var replaces = statement.Replaces(before);
            var isWithdrawn = before is { Consent.Granted: false, IsUnconfirmed: false };
            var isRepeat = isWithdrawn && (read.Message is not CustomEvent { Name: "Unsubscribed" }
                || before!.Consent.At == statement.Consent.At);
            var withdraws = replaces && !statement.Consent.Granted && !isRepeat;
            if (withdraws || IsIdentify(read))
            {
                var endsNothing = statement.IsUnconfirmed && before is not { Consent.Granted: true };
                published.AddRange(endsNothing ? [] : [statement.Consent]);
                current[key] = replaces ? statement : before!;
            }
        }

        return published;
    }

    private static async Task<Dictionary<ConsentKey, ConsentStatement>> ReadAsync(
        NpgsqlConnection connection, string[] customers, CancellationToken cancellation)
    {
        var rows = await connection.QueryAsync<Row>(
            $"select {Columns} from consents where customer_id = any(@customers)", new { customers }, cancellation);
        return rows.ToDictionary(row => (row.CustomerId, row.Purpose), row => row.ToStatement());
    }

    private static async Task WriteAsync(
        NpgsqlConnection connection,
        KeyValuePair<ConsentKey, ConsentStatement>[] changes,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into consents as c (customer_id, purpose, granted, at, source, earliest_at, published_at)
            select customer_id, purpose, granted, at, source, case when bound < at and granted then bound end, published
            from unnest(@Customers, @Purposes, @Granted, @At, @Sources, @Bounds, @Published)
                as change (customer_id, purpose, granted, at, source, bound, published)
            order by customer_id, purpose
            on conflict (customer_id, purpose) do update
            set granted = excluded.granted, at = excluded.at, source = excluded.source,
                earliest_at = excluded.earliest_at, published_at = excluded.published_at
            where excluded.at > c.at or (excluded.at = c.at and not excluded.granted)
            """;

        if (changes.Length > 0)
        {
            var columns = new
            {
                Customers = Array.ConvertAll(changes, change => change.Key.CustomerId),
                Purposes = Array.ConvertAll(changes, change => change.Key.Purpose),
                Granted = Array.ConvertAll(changes, change => change.Value.Consent.Granted),
                At = Array.ConvertAll(changes, change => change.Value.Consent.At),
                Sources = Array.ConvertAll(changes, change => change.Value.Consent.Source),
                Bounds = Array.ConvertAll(changes, change => change.Value.Bound),
                Published = Array.ConvertAll(changes, change => change.Value.PublishedAt),
            };
            await connection.ExecuteAsync(Sql, columns, cancellation);
        }
    }

    private async Task PublishAsync(NpgsqlConnection connection, List<LogEntry> entries, CancellationToken cancellation)
    {
        await LogWriter.AppendAsync(connection, entries, cancellation);
        await outbox.AddAsync(
            connection,
            entries.ConvertAll(entry => new OutboxMessage(entry.BusMessageId, entry.Message)),
            cancellation);
    }

    private static LogEntry NewEntry(string customerId, List<Consent> consents, DateTimeOffset at, ReadEvent? cause)
    {
        var message = new CustomerIdentified
        {
            EventId = Guid.CreateVersion7(at),
            CustomerId = customerId,
            Consents = consents,
            Source = new Source(),
            IdentifiedAt = cause?.OccurredAt ?? at,
            ReceivedAt = at,
            Backfill = cause is { Backfill: true },
            PartitionKey = customerId,
            TraceParent = cause?.TraceParent,
        };
        var read = ReadEvent.Create(message.EventId, cause?.Client ?? "ingestion", nameof(CustomerIdentified), at) with
        {
            CustomerId = customerId,
            OccurredAt = message.IdentifiedAt,
            Backfill = message.Backfill,
        };
        return new LogEntry(read, message, message.EventId, null);
    }

    private sealed record Row
    {
        public required string CustomerId { get; init; }

        public required string Purpose { get; init; }

        public required bool Granted { get; init; }

        public required DateTimeOffset At { get; init; }

        public required string? Source { get; init; }

        public required DateTimeOffset Bound { get; init; }

        public required DateTimeOffset? PublishedAt { get; init; }

        public ConsentStatement ToStatement() =>
            new(new Consent { Purpose = Purpose, Granted = Granted, At = At, Source = Source }, Bound)
            {
                PublishedAt = PublishedAt,
            };
    }
}

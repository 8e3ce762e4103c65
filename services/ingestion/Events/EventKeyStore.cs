using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Events;

/// <summary>Deduplicates events using the tables message_keys, payment_keys and business_keys.</summary>
/// <remarks>A message id outlives an erasure and may name a person, so only its keyed hash is stored.</remarks>
internal sealed class EventKeyStore(PersonalData personal)
{
    // Claims message ids, then the business ids of new messages. Returns the events with a key that was already
    // claimed.
    private const string ClaimAll = """
        with incoming as (
            select * from unnest(@Clients, @MessageIds, @EventIds, @Kinds, @BusinessIds, @Contents)
                as i (client, message_id, event_id, kind, id, content)
        ),
        fresh as (
            insert into message_keys (client, message_id, event_id, content)
            select client, message_id, event_id, content from incoming order by client, message_id
            on conflict do nothing
            returning event_id
        ),
        named as (
            select event_id, kind, id, content from incoming join fresh using (event_id) where id is not null
        ),
        payments as (
            insert into payment_keys (payment_id, event_id, content)
            select id, event_id, content from named where kind = 'PaymentAttempted' order by id
            on conflict do nothing
            returning event_id
        ),
        others as (
            insert into business_keys (kind, id, event_id, content)
            select kind, id, event_id, content from named where kind <> 'PaymentAttempted' order by kind, id
            on conflict do nothing
            returning event_id
        )
        select event_id from incoming
        except select event_id from fresh
        union all select event_id from named where event_id not in (
            select event_id from payments union all select event_id from others)
        """;

    /// <summary>Returns the form in which a message id is stored.</summary>
    public string Hash(string messageId) => $"#{personal.Hash(PersonalKind.Message, messageId)}";

    /// <summary>Claims the events' keys in the open transaction. No two of the events may share a key.</summary>
    /// <returns>The original event for each of those whose key was taken.</returns>
    public async Task<IReadOnlyDictionary<Guid, FirstEvent>> ClaimAsync(
        NpgsqlConnection connection, IReadOnlyCollection<ReadEvent> events, CancellationToken cancellation)
    {
        if (events.Count == 0)
        {
            return new Dictionary<Guid, FirstEvent>();
        }

        var known = events.All(e => e.BusinessId is null)
            ? await ClaimMessagesAsync(connection, events, cancellation)
            : (await connection.QueryAsync<Guid>(ClaimAll, Parameters(events), cancellation)).ToHashSet();
        return known.Count == 0
            ? new Dictionary<Guid, FirstEvent>()
            : await FindFirstAsync(connection, [.. events.Where(e => known.Contains(e.EventId))], cancellation);
    }

    /// <summary>Releases the keys of events that were rejected after claiming them.</summary>
    public Task ReleaseAsync(
        NpgsqlConnection connection, IReadOnlyCollection<ReadEvent> events, CancellationToken cancellation)
    {
        const string Sql = """
            delete from message_keys
            where client = any(@Clients) and message_id = any(@MessageIds) and event_id = any(@EventIds);
            delete from business_keys where kind = any(@Kinds) and id = any(@BusinessIds) and event_id = any(@EventIds)
            """;

        return events.Count == 0 ? Task.CompletedTask : connection.ExecuteAsync(Sql, Parameters(events), cancellation);
    }

    /// <summary>Points the new keys of duplicates at their originals, so that a retry gets the same id.</summary>
    public Task RedirectAsync(
        NpgsqlConnection connection,
        IEnumerable<(ReadEvent Read, Guid Original)> duplicates,
        CancellationToken cancellation)
    {
        // A duplicate of an event in the same batch has not claimed its message id.
        const string Sql = """
            insert into message_keys (client, message_id, event_id, original_id, content)
            select * from unnest(@Clients, @MessageIds, @EventIds, @Originals, @Contents) order by 1, 2
            on conflict (client, message_id) do update set original_id = excluded.original_id
            where message_keys.event_id = excluded.event_id;
            update business_keys set event_id = (@Originals)[array_position(@EventIds, event_id)]
            where kind = any(@Kinds) and id = any(@BusinessIds) and event_id = any(@EventIds)
            """;

        var distinct = duplicates.DistinctBy(one => (one.Read.Client, one.Read.MessageKey)).ToArray();
        var keys = Parameters([.. distinct.Select(one => one.Read)], [.. distinct.Select(one => one.Original)]);
        return distinct.Length == 0 ? Task.CompletedTask : connection.ExecuteAsync(Sql, keys, cancellation);
    }

    // Most batches contain only interactions, for which a simpler statement costs half as much.
    private async Task<HashSet<Guid>> ClaimMessagesAsync(
        NpgsqlConnection connection, IReadOnlyCollection<ReadEvent> events, CancellationToken cancellation)
    {
        const string Sql = """
            insert into message_keys (client, message_id, event_id, content)
            select client, message_id, event_id, content
            from unnest(@Clients, @MessageIds, @EventIds, @Contents)
                as i (client, message_id, event_id, content)
            order by client, message_id
            on conflict do nothing
            returning event_id
            """;

        var fresh = await connection.QueryAsync<Guid>(Sql, Parameters(events), cancellation);
        var known = events.Select(e => e.EventId).ToHashSet();
        known.ExceptWith(fresh);
        return known;
    }

    // These are subqueries because joins would scan all keys until there are a million of them.
    private async Task<IReadOnlyDictionary<Guid, FirstEvent>> FindFirstAsync(
        NpgsqlConnection connection, IReadOnlyCollection<ReadEvent> events, CancellationToken cancellation)
    {
        const string Sql = """
            select i.event_id, coalesce(m.original_id, b.event_id, m.event_id),
                case when m.event_id = i.event_id then b.content else m.content end
            from unnest(@Clients, @MessageIds, @EventIds, @Kinds, @BusinessIds)
                as i (client, message_id, event_id, kind, id)
            left join lateral (
                select event_id, original_id, content from message_keys
                where client = i.client and message_id = i.message_id
                limit 1) as m on true
            left join lateral (
                select event_id, content from payment_keys where i.kind = 'PaymentAttempted' and payment_id = i.id
                union all
                select event_id, content from business_keys where kind = i.kind and id = i.id
                limit 1) as b on true
            """;

        var rows = await connection.QueryAsync<(Guid Id, Guid First, long? Content)>(
            Sql, Parameters(events), cancellation);
        return rows.ToDictionary(row => row.Id, row => new FirstEvent(row.First, row.Content));
    }

    private object Parameters(IReadOnlyCollection<ReadEvent> events, Guid[]? originals = null) => new
    {
        Clients = events.Select(e => e.Client).ToArray(),
        MessageIds = events.Select(e => Hash(e.MessageKey)).ToArray(),
        EventIds = events.Select(e => e.EventId).ToArray(),
        Kinds = events.Select(e => e.Kind).ToArray(),
        BusinessIds = events.Select(e => e.BusinessId).ToArray(),
        Contents = events.Select(e => e.Order.Content).ToArray(),
        Originals = originals,
    };
}

/// <summary>The event that first had a key, with its <see cref="Fingerprint"/> if it has one.</summary>
internal readonly record struct FirstEvent(Guid EventId, long? Content);

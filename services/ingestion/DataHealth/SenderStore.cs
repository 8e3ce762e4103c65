using System.Security.Cryptography;
using Ecom.Hosting.Keys;
using Ecom.Ingestion.Envelopes;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.DataHealth;

/// <summary>Counts each client's events by hour in the table <c>sender_hours</c>.</summary>
internal sealed class SenderStore(NpgsqlDataSource database, ApiKeys keys, TimeProvider clock)
{
    private const int KeepDays = 30;

    // Replicas write different rows, so that they do not wait for each other's commit.
    private static readonly short _slot = (short)RandomNumberGenerator.GetInt32(16);

    /// <summary>Counts a batch in the open transaction. A replay says nothing about its sender.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        IReadOnlyList<EventOutcome> outcomes,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into sender_hours as s
                (client, hour, slot, accepted, rejected, last_seen_at, last_event_at, last_live_at)
            select client, date_trunc('hour', at, 'UTC'), @Slot,
                   coalesce(sum(events) filter (where status = 'Accepted'), 0),
                   coalesce(sum(events) filter (where status = 'Rejected'), 0),
                   max(at), max(at) filter (where status <> 'Rejected'),
                   max(at) filter (where status <> 'Rejected' and not backfill)
            from unnest(@Clients, @Times, @Statuses, @Backfills, @Counts) as i (client, at, status, backfill, events)
            group by 1, 2 order by 1, 2
            on conflict (client, hour, slot) do update
            set accepted = s.accepted + excluded.accepted, rejected = s.rejected + excluded.rejected,
                last_seen_at = greatest(s.last_seen_at, excluded.last_seen_at),
                last_event_at = greatest(s.last_event_at, excluded.last_event_at),
                last_live_at = greatest(s.last_live_at, excluded.last_live_at)
            """;

        var counts = events.Zip(outcomes).Where(pair => pair.First.Replay is null)
            .CountBy(pair => (pair.First.Client, pair.First.ReceivedAt, pair.Second.Status, pair.First.Backfill))
            .ToArray();
        return connection.ExecuteAsync(
            Sql,
            new
            {
                Slot = _slot,
                Clients = Array.ConvertAll(counts, count => count.Key.Client),
                Times = Array.ConvertAll(counts, count => count.Key.ReceivedAt),
                Statuses = Array.ConvertAll(counts, count => count.Key.Status.ToString()),
                Backfills = Array.ConvertAll(counts, count => count.Key.Backfill),
                Counts = Array.ConvertAll(counts, count => count.Value),
            },
            cancellation);
    }

    /// <summary>Lists the senders, those that need attention first.</summary>
    public async Task<IReadOnlyList<Sender>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select client, accepted, rejected, last_seen_at, last_event_at, last_live_at
            from sender_hours where last_seen_at >= @since order by client, last_live_at
            """;

        var now = clock.GetUtcNow();
        var rows = await database.QueryAsync<Row>(Sql, new { since = now.AddDays(-KeepDays) }, cancellation);
        return [.. rows.GroupBy(row => row.Client).Select(Summarize).OrderBy(sender => sender.Advice is null)];

        Sender Summarize(IGrouping<string, Row> hours)
        {
            DateTimeOffset[] times = [.. hours.Select(hour => hour.LastLiveAt).OfType<DateTimeOffset>()];
            var deadline = Silences.GetDeadline(times);
            return new Sender(
                hours.Key,
                keys.IsPublic(hours.Key),
                hours.Max(hour => hour.LastEventAt),
                hours.Max(hour => hour.LastSeenAt),
                hours.Sum(hour => hour.Accepted),
                hours.Sum(hour => hour.Rejected),
                deadline,
                IsSilent: deadline < now,
                Silences.Find(times, now));
        }
    }

    public Task PruneAsync(CancellationToken cancellation) => database.ExecuteAsync(
        "delete from sender_hours where last_seen_at < @before",
        new { before = clock.GetUtcNow().AddDays(-KeepDays) },
        cancellation);

    private sealed record Row
    {
        public required string Client { get; init; }

        public required long Accepted { get; init; }

        public required long Rejected { get; init; }

        public required DateTimeOffset LastSeenAt { get; init; }

        public required DateTimeOffset? LastEventAt { get; init; }

        public required DateTimeOffset? LastLiveAt { get; init; }
    }
}

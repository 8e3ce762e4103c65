using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Privacy;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>
/// Writes the events of several requests in one transaction: keys, raw log, outbox, master data, rejections and counts.
/// If it returns, everything is durable. If it throws, nothing is.
/// </summary>
internal sealed class GroupTransaction(
    NpgsqlDataSource database,
    Outbox outbox,
    ErasedIds erased,
    EventPartitions partitions,
    ConsentStore consents,
    Counters counters,
    MoneyConverter money)
{
    private const int LargestMessage = 100;

    /// <returns>The outcome of each event, in order.</returns>
    public async Task<IReadOnlyList<Verdict>> WriteAsync(
        IReadOnlyList<ReadEvent> received, CancellationToken cancellation)
    {
        foreach (var day in received.Select(e => DateOnly.FromDateTime(e.ReceivedAt.UtcDateTime)).Distinct())
        {
            await partitions.EnsureAsync(day, cancellation);
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);

        var events = await RefundedOrders.CompleteAsync(connection, received, cancellation);
        events = await Aliases.CheckAsync(connection, events, cancellation);
        var verdicts = new Verdict?[events.Count];
        await RefuseAsync(connection, events, verdicts, cancellation);
        var leaders = FindLeaders(events, verdicts);
        await ClaimAsync(connection, events, leaders, verdicts, cancellation);
        var products = await WriteProductsAsync(connection, events, leaders, verdicts, cancellation);
        var accepted = events.Where((_, i) => leaders[i] == i && verdicts[i] is null).ToArray();
        var rejected = events.Where((_, i) => verdicts[i]?.Status == VerdictStatus.Rejected);
        accepted = await consents.ApplyAsync(connection, accepted, rejected, cancellation);
        var links = await WriteCustomersAsync(connection, accepted, cancellation);
        var (entries, messages) = Compose(accepted, products, links);
        await EventLog.AppendAsync(connection, entries, cancellation);
        await outbox.AddAsync(connection, messages, cancellation);

        var final = Conclude(events, leaders, verdicts);
        await RejectionStore.AddAsync(connection, Rejections(events, final), cancellation);
        await counters.AddAsync(connection, events, final, cancellation);
        await transaction.CommitAsync(cancellation);
        return final;
    }

    private async Task RefuseAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        Verdict?[] verdicts,
        CancellationToken cancellation)
    {
        var forgotten = await erased.FindAsync(
            connection, events.SelectMany(e => new[] { e.CustomerId, e.AnonymousId }), cancellation);
        for (var i = 0; i < events.Count; i++)
        {
            var read = events[i];
            var isErased = forgotten.Covers(read.CustomerId ?? read.AnonymousId, read.OccurredAt)
                || forgotten.Contains(read.AnonymousId ?? "");
            var rejection = isErased
                ? new Rejection(Reasons.Erased, "$", "the customer asked to be forgotten")
                : read.Rejection;
            if (rejection is not null)
            {
                verdicts[i] = new Verdict(VerdictStatus.Rejected, read.EventId, rejection);
            }
        }
    }

    // Returns, for each event, the index of the first event in the batch with the same key. That is the event itself
    // unless it is a duplicate.
    private static int[] FindLeaders(IReadOnlyList<ReadEvent> events, Verdict?[] verdicts)
    {
        var seen = new Dictionary<(string Kind, string Client, string Id), int>(events.Count);
        var leaders = new int[events.Count];
        for (var i = 0; i < events.Count; i++)
        {
            leaders[i] = i;
            if (verdicts[i] is not null)
            {
                continue;
            }

            var read = events[i];
            (string Kind, string Client, string? Id)[] keys =
            [
                ("", read.Client, read.MessageId), (read.Kind, "", read.BusinessId),
            ];
            foreach (var (kind, client, id) in keys)
            {
                if (id is not null && leaders[i] == i && !seen.TryAdd((kind, client, id), i))
                {
                    leaders[i] = leaders[seen[(kind, client, id)]];
                }
            }
        }

        return leaders;
    }

    private static async Task ClaimAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        int[] leaders,
        Verdict?[] verdicts,
        CancellationToken cancellation)
    {
        var claiming = events
            .Where((read, i) => leaders[i] == i && verdicts[i] is null && read.Message is not ProductChanged)
            .ToArray();
        var first = await EventKeys.ClaimAsync(connection, claiming, cancellation);
        for (var i = 0; i < events.Count; i++)
        {
            if (first.TryGetValue(events[i].EventId, out var firstId))
            {
                verdicts[i] = new Verdict(VerdictStatus.Duplicate, firstId);
            }
        }
    }

    // A product that changes twice in a batch is written in two rounds, so that each change gets its own version.
    private async Task<IReadOnlyDictionary<Guid, ProductChanged>> WriteProductsAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        int[] leaders,
        Verdict?[] verdicts,
        CancellationToken cancellation)
    {
        var written = new Dictionary<Guid, ProductChanged>();
        var waiting = Enumerable.Range(0, events.Count)
            .Where(i => leaders[i] == i && verdicts[i] is null && events[i].Message is ProductChanged)
            .ToList();
        while (waiting.Count > 0)
        {
            var round = waiting.DistinctBy(i => ((ProductChanged)events[i].Message!).ProductId).ToArray();
            var changes = await ProductStore.CompleteAsync(
                connection, [.. round.Select(i => events[i])], money, cancellation);
            var restocked = round.Where(i => events[i].Stated?.Contains("stock") is true)
                .Select(i => ((ProductChanged)events[i].Message!).ProductId);
            var versions = await ProductStore.WriteAsync(connection, changes, [.. restocked], cancellation);
            foreach (var i in round)
            {
                var change = changes.FirstOrDefault(change => change.EventId == events[i].EventId);
                if (change is null)
                {
                    verdicts[i] = new Verdict(VerdictStatus.Rejected, events[i].EventId, new Rejection(
                        Reasons.NameMissing, "$.name", "the product is not known yet: send all its fields"));
                }
                else if (versions[change.ProductId] is var version && version.EventId == change.EventId)
                {
                    written[change.EventId] =
                        change with { Version = version.Version, StockReportedAt = version.StockReportedAt };
                }
                else
                {
                    verdicts[i] = new Verdict(VerdictStatus.Duplicate, version.EventId);
                }
            }

            waiting = [.. waiting.Except(round)];
        }

        return written;
    }

    // Returns the events whose link is published: the first for each new link, and all on shared browsers.
    private static async Task<IReadOnlySet<Guid>> WriteCustomersAsync(
        NpgsqlConnection connection, ReadEvent[] accepted, CancellationToken cancellation)
    {
        await CustomerStore.WriteAsync(connection, accepted.Where(e => e.Message is CustomerIdentified), cancellation);
        var linking = accepted
            .Where(e => e is { AnonymousId: not null, CustomerId: not null }
                && (e.Link ?? e.Message) is CustomerIdentified)
            .ToArray();
        if (linking.Length == 0)
        {
            return new HashSet<Guid>();
        }

        var first = linking.DistinctBy(e => (e.AnonymousId, e.CustomerId)).ToArray();
        var added = await CustomerStore.LinkAsync(
            connection, [.. first.Select(e => (e.AnonymousId!, e.CustomerId!))], first[0].ReceivedAt, cancellation);
        var shared = await SharedBrowsers.DetectAsync(
            connection, [.. first.Select(e => e.AnonymousId!)], cancellation);
        var published = first.Where(e => added.Contains((e.AnonymousId!, e.CustomerId!)))
            .Concat(linking.Where(e => e.Message is CustomerIdentified || shared.Contains(e.AnonymousId!)))
            .ToArray();
        await SignIns.AddAsync(
            connection, published.Select(e => new SignIn(e.AnonymousId!, e.CustomerId!, e.OccurredAt)), cancellation);
        return published.Select(e => e.EventId).ToHashSet();
    }

    // Events that share a bus message come first, so that each message's rows are adjacent in the log.
    private static (List<LogEntry> Entries, List<OutboxMessage> Messages) Compose(
        ReadEvent[] accepted, IReadOnlyDictionary<Guid, ProductChanged> products, IReadOnlySet<Guid> linked)
    {
        var entries = new List<LogEntry>(accepted.Length);
        var messages = new List<OutboxMessage>();
        CustomerIdentified? LinkOf(ReadEvent read) => linked.Contains(read.EventId) ? read.Link : null;

        AddMany(typeof(InteractionsRecorded), "interactions", accepted.Where(e => e.Message is Interaction));
        AddMany(typeof(CustomEventsRecorded), "events", accepted.Where(e => e.Message is CustomEvent));
        foreach (var read in accepted.Where(e => e.Message is not (Interaction or CustomEvent)))
        {
            var message = products.GetValueOrDefault(read.EventId) ?? read.Message!;
            var entry = new LogEntry(read, message, read.EventId, LinkOf(read));
            entries.Add(entry);
            messages.Add(new OutboxMessage(read.EventId, message.GetType(), entry.Json, read.TraceParent));
        }

        messages.AddRange(accepted.Select(LinkOf).OfType<CustomerIdentified>()
            .Select(link => new OutboxMessage(link.EventId, link, link.TraceParent)));
        return (entries, messages);

        void AddMany(Type message, string property, IEnumerable<ReadEvent> events)
        {
            foreach (var chunk in events.Chunk(LargestMessage))
            {
                var busMessageId = Guid.CreateVersion7(chunk[0].ReceivedAt);
                var own = chunk.Select(e => new LogEntry(e, e.Message!, busMessageId, LinkOf(e))).ToArray();
                entries.AddRange(own);
                messages.Add(new OutboxMessage(
                    busMessageId,
                    message,
                    ManyEventsJson.Write(property, own.Select(entry => entry.Json)),
                    chunk.Select(e => e.TraceParent).FirstOrDefault(trace => trace is not null)));
            }
        }
    }

    private static Verdict[] Conclude(IReadOnlyList<ReadEvent> events, int[] leaders, Verdict?[] verdicts) =>
        [.. leaders.Select((leader, i) =>
        {
            var verdict = verdicts[leader] ?? new Verdict(VerdictStatus.Accepted, events[leader].EventId);
            return leader == i ? verdict : new Verdict(VerdictStatus.Duplicate, verdict.EventId);
        })];

    private static List<NewRejection> Rejections(IReadOnlyList<ReadEvent> events, Verdict[] verdicts)
    {
        var rejections = new List<NewRejection>();
        foreach (var (read, verdict) in events.Zip(verdicts))
        {
            // Events of an erased customer are counted but not stored.
            if (verdict.Status == VerdictStatus.Duplicate || verdict.Rejection?.Reason == Reasons.Erased)
            {
                continue;
            }

            if (verdict.Rejection is { } why)
            {
                rejections.Add(new NewRejection(
                    read.EventId, false, read, why.Reason, why.Path, why.Detail, read.Payload));
            }

            rejections.AddRange(read.RejectedLines.Select(line => new NewRejection(
                Guid.CreateVersion7(read.ReceivedAt), true, read, line.Reason, line.Path, null, line.Payload)));
        }

        return rejections;
    }
}

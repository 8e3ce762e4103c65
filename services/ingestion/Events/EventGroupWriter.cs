using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.DataHealth;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Products;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Undo;
using Ecom.Ingestion.Vocabulary;
using Ecom.Messaging;
using Ecom.Shops.Privacy;
using Ecom.Storage.Erasure;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Writes the events of several requests in one transaction: keys, raw log, outbox, master data, rejections and counts.
/// If it returns, everything is durable. If it throws, nothing is.
/// </summary>
internal sealed class EventGroupWriter(
    NpgsqlDataSource database,
    Outbox outbox,
    ErasedIds erased,
    ProductIndex catalogue,
    EventPartitionStore partitions,
    ConsentStore consents,
    EventCustomerStore customers,
    EventKeyStore keys,
    ContactStore contacts,
    PersonalData personal,
    CounterStore counters,
    MoneyConverter money,
    IOptions<IngestionOptions> options)
{
    private const int MaxMessageEvents = 100;

    /// <returns>The outcome of each event, in order.</returns>
    public async Task<IReadOnlyList<EventOutcome>> WriteAsync(
        IReadOnlyList<ReadEvent> received, CancellationToken cancellation)
    {
        foreach (var day in received.Select(e => DateOnly.FromDateTime(e.LoggedAt.UtcDateTime)).Distinct())
        {
            await partitions.EnsureAsync(day, cancellation);
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);

        var orders = await OrderStore.LockAsync(connection, received, cancellation);
        IReadOnlyList<ReadEvent> events = [.. received.Select(orders.Prepare)];
        events = await customers.ResolveAsync(connection, events, cancellation);
        events = await AliasStore.CheckAsync(connection, events, cancellation);
        var outcomes = new EventOutcome?[events.Count];
        await RejectAsync(connection, events, outcomes, cancellation);
        var leaders = FindLeaders(events, outcomes);
        await ClaimAsync(connection, events, leaders, outcomes, cancellation);
        await JournalStore.AddAsync(connection, events.Zip(outcomes), orders, cancellation);
        var products = await ProductStore.WriteAsync(connection, events, outcomes, money, cancellation);
        await WriteOrdersAsync(connection, orders, events, leaders, outcomes, cancellation);
        var accepted = events.Where((_, i) => leaders[i] == i && outcomes[i] is null)
            .SelectMany(orders.GetPublished).ToArray();
        var rejected = events.Where((_, i) => outcomes[i]?.Rejection is { } why && why != ErasedEventCheck.Old);
        accepted = await consents.ApplyAsync(connection, accepted, rejected, cancellation);
        await customers.AddKeysAsync(connection, accepted, cancellation);
        await GuestStore.AddAsync(connection, personal, accepted, cancellation);
        var links = await WriteCustomersAsync(connection, accepted, cancellation);
        accepted = await GuestStore.LinkAsync(connection, accepted, cancellation);
        await contacts.AddAsync(connection, events.Where((_, i) => outcomes[i]?.Rejection is null), cancellation);
        var (entries, messages) = Compose(accepted, products, links);
        await LogWriter.AppendAsync(connection, entries, cancellation);
        var final = ResolveOutcomes(events, leaders, outcomes);
        await keys.RedirectAsync(connection, GetRepeats(events, final), cancellation);
        messages.AddRange(GetBankResults(events, final));
        await outbox.AddAsync(connection, messages, cancellation);

        await RejectionStore.AddAsync(connection, Rejections(events, final), cancellation);
        await RejectionStore.MarkReplayedAsync(connection, events, final, cancellation);
        await OrderStore.SaveAsync(connection, orders, cancellation);
        await counters.AddAsync(connection, events, final, cancellation);
        await SenderStore.AddAsync(connection, events, final, cancellation);
        await transaction.CommitAsync(cancellation);
        catalogue.Add(products.Values);
        foreach (var read in accepted.Where(one => products.ContainsKey(one.EventId)))
        {
            catalogue.AddAliases(products[read.EventId].ProductId, read.ProductUpdate!.Aliases);
        }

        return final;
    }

    private async Task RejectAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        EventOutcome?[] outcomes,
        CancellationToken cancellation)
    {
        var erasures = await ErasedEventCheck.RejectAsync(connection, erased, events, cancellation);
        for (var i = 0; i < events.Count; i++)
        {
            var read = events[i];
            var rejection = erasures[i] ?? read.Rejection;
            if (rejection is not null)
            {
                outcomes[i] = new EventOutcome(OutcomeStatus.Rejected, read.EventId, rejection)
                {
                    Waiting = read.Waiting,
                };
            }
        }
    }

    // Returns, for each event, the index of the first event in the batch with the same key. That is the event itself
    // unless it is a duplicate.
    private static int[] FindLeaders(IReadOnlyList<ReadEvent> events, EventOutcome?[] outcomes)
    {
        var seen = new Dictionary<(string Kind, string Client, string Id), int>(events.Count);
        var leaders = new int[events.Count];
        for (var i = 0; i < events.Count; i++)
        {
            leaders[i] = i;
            if (outcomes[i] is not null)
            {
                continue;
            }

            var read = events[i];
            (string Kind, string Client, string? Id)[] keys =
            [
                ("", read.Client, read.MessageKey), (read.Kind, "", read.BusinessId),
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

    private async Task ClaimAsync(
        NpgsqlConnection connection,
        IReadOnlyList<ReadEvent> events,
        int[] leaders,
        EventOutcome?[] outcomes,
        CancellationToken cancellation)
    {
        var claiming = events
            .Where((read, i) => leaders[i] == i && outcomes[i] is null && read.Message is not ProductChanged)
            .ToArray();
        var first = await keys.ClaimAsync(connection, claiming, cancellation);
        for (var i = 0; i < events.Count; i++)
        {
            if (first.TryGetValue(events[i].EventId, out var firstId))
            {
                outcomes[i] = new EventOutcome(OutcomeStatus.Duplicate, firstId);
            }
        }
    }

    private async Task WriteOrdersAsync(
        NpgsqlConnection connection,
        OrderBook orders,
        IReadOnlyList<ReadEvent> events,
        int[] leaders,
        EventOutcome?[] outcomes,
        CancellationToken cancellation)
    {
        // Refunds come last, so that they need not wait for an order in the same batch.
        var open = Enumerable.Range(0, events.Count).Where(i => leaders[i] == i && outcomes[i] is null)
            .OrderBy(i => events[i].Message is OrderRefunded).ToArray();
        foreach (var i in open)
        {
            outcomes[i] = orders.Apply(events[i], options.Value.KeepLogDays);
        }

        await keys.ReleaseAsync(
            connection, [.. open.Where(i => outcomes[i]?.Rejection is not null).Select(i => events[i])], cancellation);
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
        var shared = await SharedBrowserStore.DetectAsync(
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
        CustomerIdentified? GetLink(ReadEvent read) => read.IsGuest || linked.Contains(read.EventId) ? read.Link : null;

        AddMany(typeof(InteractionsRecorded), "interactions", accepted.Where(e => e.Message is Interaction));
        AddMany(typeof(CustomEventsRecorded), "events", accepted.Where(e => e.Message is CustomEvent));
        foreach (var read in accepted.Where(e => e.Message is not (Interaction or CustomEvent)))
        {
            var message = products.GetValueOrDefault(read.EventId) ?? read.Message!;
            var entry = new LogEntry(read, message, read.EventId, GetLink(read));
            entries.Add(entry);
            messages.Add(new OutboxMessage(read.EventId, message.GetType(), entry.Json, read.TraceParent));
        }

        messages.AddRange(accepted.Select(GetLink).OfType<CustomerIdentified>()
            .Select(link => new OutboxMessage(link.EventId, link, link.TraceParent)));
        return (entries, messages);

        void AddMany(Type message, string property, IEnumerable<ReadEvent> events)
        {
            foreach (var chunk in events.Chunk(MaxMessageEvents))
            {
                var busMessageId = Guid.CreateVersion7(chunk[0].ReceivedAt);
                var own = chunk.Select(e => new LogEntry(e, e.Message!, busMessageId, GetLink(e))).ToArray();
                entries.AddRange(own);
                messages.Add(new OutboxMessage(
                    busMessageId,
                    message,
                    ManyEventsJson.Write(property, own.Select(entry => entry.Json)),
                    chunk.Select(e => e.TraceParent).FirstOrDefault(trace => trace is not null)));
            }
        }
    }

    // Returns the duplicates that can have another message id than their original.
    private static IEnumerable<(ReadEvent, Guid)> GetRepeats(
        IReadOnlyList<ReadEvent> events, EventOutcome[] outcomes) =>
        events.Zip(outcomes)
            .Where(one => one.Second.Status == OutcomeStatus.Duplicate
                && (one.First.BusinessId is not null || OrderBook.GetIds(one.First).Length > 0))
            .Select(one => (one.First, one.Second.EventId));

    // A payment counts once, but a repeat can bring what the bank said in the meantime.
    private static IEnumerable<OutboxMessage> GetBankResults(IReadOnlyList<ReadEvent> events, EventOutcome[] outcomes)
    {
        foreach (var read in events.Where((_, i) => outcomes[i].Status == OutcomeStatus.Duplicate))
        {
            if (read.Message is PaymentAttempted { Backfill: false } payment
                && payment is not ({ Authentication: null, CodeCheck: null, AddressCheck: null, Succeeded: null }
                    and { ProviderRisk: null, DeclineCode: null, ReportedBy: null, OtherIds: null }))
            {
                var result = new BankResultReported
                {
                    PaymentId = payment.PaymentId,
                    OrderId = payment.OrderId,
                    Authentication = payment.Authentication,
                    CodeCheck = payment.CodeCheck,
                    AddressCheck = payment.AddressCheck,
                    Succeeded = payment.Succeeded,
                    ProviderRisk = payment.ProviderRisk,
                    DeclineCode = payment.DeclineCode,
                    Report = payment is { ReportedBy: null, OtherIds: null } ? null : payment,
                    PartitionKey = payment.PartitionKey,
                };
                yield return new OutboxMessage(read.EventId, result, read.TraceParent);
            }
        }
    }

    private static EventOutcome[] ResolveOutcomes(
        IReadOnlyList<ReadEvent> events, int[] leaders, EventOutcome?[] outcomes) =>
        [.. leaders.Select((leader, i) =>
        {
            var outcome = outcomes[leader] ?? new EventOutcome(OutcomeStatus.Accepted, events[leader].EventId);
            return leader == i ? outcome
                : outcome.Rejection is not null ? outcome with { EventId = events[i].EventId }
                : new EventOutcome(OutcomeStatus.Duplicate, outcome.EventId);
        })];

    private static List<NewRejection> Rejections(IReadOnlyList<ReadEvent> events, EventOutcome[] outcomes)
    {
        var rejections = new List<NewRejection>();
        foreach (var (read, outcome) in events.Zip(outcomes))
        {
            // Events of an erased customer are counted but not stored. A replay that fails is stored already.
            if (outcome.Status == OutcomeStatus.Duplicate || outcome.Rejection?.Reason == Reasons.Erased
                || (outcome.Status == OutcomeStatus.Rejected && read.Replay is not null))
            {
                continue;
            }

            if (outcome.Rejection is { } rejection)
            {
                rejections.Add(new NewRejection(
                    read.EventId, false, read, rejection.Reason, rejection.Path, rejection.Detail, read.Payload,
                    outcome.Waiting));
            }

            rejections.AddRange(read.RejectedLines.Select(line => new NewRejection(
                Guid.CreateVersion7(read.ReceivedAt), true, read, line.Reason, line.Path, null, line.Payload)));
        }

        return rejections;
    }
}

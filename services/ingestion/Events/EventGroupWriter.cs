using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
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
using Ecom.Storage.Postgres;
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
    OpenHistoryStore history,
    ConsentStore consents,
    EventCustomerStore customers,
    EventKeyStore keys,
    ContactStore contacts,
    PersonalData personal,
    CounterStore counters,
    MoneyConverter money)
{
    private static readonly Rejection _reusedId = new(
        Reasons.IdConflict,
        "$",
        "an event with other content has this messageId, payment_id, refund_id or cancellation_id: give this one an id "
            + "of its own, or send a change of an order with updated_at");

    /// <returns>The outcome of each event, in order.</returns>
    public async Task<IReadOnlyList<EventOutcome>> WriteAsync(
        IReadOnlyList<ReadEvent> received, CancellationToken cancellation)
    {
        foreach (var day in received.Select(e => DateOnly.FromDateTime(e.LoggedAt.UtcDateTime)).Distinct())
        {
            await partitions.EnsureAsync(day, cancellation);
        }

        if (received.Where(e => e is { Backfill: true, Rejection: null }).ToArray() is [_, ..] imported)
        {
            await history.ExtendAsync(imported.Count(e => e.Message is OrderPlaced), cancellation);
        }

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);

        var orders = await OrderStore.LockAsync(connection, received, cancellation);
        var events = await ResolveAsync(connection, orders, [.. received.Select(OrderBook.Prepare)], cancellation);
        await RejectAsync(connection, events, cancellation);
        await FindDuplicatesAsync(connection, events, cancellation);
        await JournalStore.AddAsync(connection, events, orders, cancellation);
        await ProductStore.WriteAsync(connection, events, money, cancellation);
        await ApplyOrdersAsync(connection, orders, events, cancellation);

        // From here on, the outcomes are final.
        var published = await WritePeopleAsync(connection, orders, events, cancellation);
        var (entries, messages) = EventMessages.Compose(published);
        await LogWriter.AppendAsync(connection, entries, cancellation);
        await keys.RedirectAsync(connection, GetRepeats(events), cancellation);
        await outbox.AddAsync(connection, [.. messages, .. EventMessages.GetBankResults(events)], cancellation);
        await OrderStore.SaveAsync(connection, orders, cancellation);
        await RecordOutcomesAsync(connection, events, cancellation);
        await connection.CommitAsync(cancellation);
        IndexProducts(events);
        return Array.ConvertAll(events, one => one.Outcome);
    }

    private async Task<PendingEvent[]> ResolveAsync(
        NpgsqlConnection connection, OrderBook orders, IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        events = await customers.ResolveAsync(connection, events, cancellation);
        events = await ErasedBuyerCheck.RemoveAsync(connection, erased, personal, orders, events, cancellation);
        events = await AliasStore.CheckAsync(connection, events, cancellation);
        return [.. events.Select(read => new PendingEvent(read))];
    }

    private async Task RejectAsync(NpgsqlConnection connection, PendingEvent[] events, CancellationToken cancellation)
    {
        var erasures = await ErasedEventCheck.RejectAsync(
            connection, erased, Array.ConvertAll(events, one => one.Read), cancellation);
        foreach (var (one, erasure) in events.Zip(erasures))
        {
            if ((erasure ?? one.Read.Rejection) is { } rejection)
            {
                one.Settle(new EventOutcome(OutcomeStatus.Rejected, one.Read.EventId, rejection)
                {
                    Waiting = one.Read.Waiting,
                });
            }
        }
    }

    // Products have no keys, because their content shows whether they are duplicates.
    private async Task FindDuplicatesAsync(
        NpgsqlConnection connection, PendingEvent[] events, CancellationToken cancellation)
    {
        var keyed = Array.FindAll(events, one => one is { IsOpen: true, Read.Message: not ProductChanged });
        var seen = new Dictionary<(string Kind, string Client, string Id), PendingEvent>(keyed.Length);
        foreach (var one in keyed)
        {
            var original = FindOriginal(one, ("", one.Read.Client, one.Read.MessageKey))
                ?? (one.Read.BusinessId is { } id ? FindOriginal(one, (one.Read.Kind, "", id)) : null);
            if (original is not null && Differ(original.Read.Order.Content, one.Read.Order.Content))
            {
                one.Settle(new EventOutcome(OutcomeStatus.Rejected, one.Read.EventId, _reusedId));
            }
            else
            {
                one.Original = original;
            }
        }

        var stored = await keys.ClaimAsync(
            connection, [.. keyed.Where(one => one.IsOpen).Select(one => one.Read)], cancellation);
        foreach (var one in keyed)
        {
            if (stored.TryGetValue(one.Read.EventId, out var first))
            {
                one.Settle(Differ(first.Content, one.Read.Order.Content)
                    ? new EventOutcome(OutcomeStatus.Rejected, one.Read.EventId, _reusedId)
                    : new EventOutcome(OutcomeStatus.Duplicate, first.EventId));
            }
        }

        await keys.ReleaseAsync(
            connection, [.. keyed.Where(one => one.Rejection is not null).Select(one => one.Read)], cancellation);

        static bool Differ(long? one, long? other) => one is not null && other is not null && one != other;

        PendingEvent? FindOriginal(PendingEvent one, (string, string, string) key) =>
            seen.TryAdd(key, one) ? null : seen[key].Original ?? seen[key];
    }

    private async Task ApplyOrdersAsync(
        NpgsqlConnection connection, OrderBook orders, PendingEvent[] events, CancellationToken cancellation)
    {
        // Refunds come last, so that they need not wait for an order in the same batch.
        var open = events.Where(one => one.IsOpen).OrderBy(one => one.Read.Message is OrderRefunded).ToArray();
        foreach (var one in open)
        {
            if (orders.Apply(one.Read) is { } outcome)
            {
                one.Settle(outcome);
            }
        }

        await keys.ReleaseAsync(
            connection, [.. open.Where(one => one.Rejection is not null).Select(one => one.Read)], cancellation);
    }

    // Writes what the events say about customers. Returns the events to publish, each with the link to publish with it.
    private async Task<ReadEvent[]> WritePeopleAsync(
        NpgsqlConnection connection, OrderBook orders, PendingEvent[] events, CancellationToken cancellation)
    {
        var accepted = events.Where(one => one.IsOpen)
            .SelectMany(one => one.Product is null
                ? orders.GetPublished(one.Read)
                : [one.Read with { Message = one.Product }])
            .ToArray();
        var rejected = events.Where(one => one.Rejection is { } why && why != ErasedEventCheck.Old);
        accepted = await consents.ApplyAsync(connection, accepted, rejected.Select(one => one.Read), cancellation);

        // A customer who is sent again may have a key that is not stored, for example because it was removed.
        var repeated = events.Where(one => one is { IsOpen: false, Rejection: null, Read.Keys.Count: > 0 });
        await customers.AddKeysAsync(connection, [.. accepted, .. repeated.Select(one => one.Read)], cancellation);
        await GuestStore.AddAsync(connection, personal, accepted, cancellation);
        var linked = await WriteCustomersAsync(connection, accepted, cancellation);
        accepted = await GuestStore.LinkAsync(connection, accepted, cancellation);
        await contacts.AddAsync(
            connection, events.Where(one => one.Rejection is null).Select(one => one.Read), cancellation);
        return Array.ConvertAll(accepted, read => read.Link is null || read.IsGuest || linked.Contains(read.EventId)
            ? read
            : read with { Link = null });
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

    private async Task RecordOutcomesAsync(
        NpgsqlConnection connection, PendingEvent[] events, CancellationToken cancellation)
    {
        var read = Array.ConvertAll(events, one => one.Read);
        var outcomes = Array.ConvertAll(events, one => one.Outcome);
        await RejectionStore.AddAsync(connection, GetRejections(read, outcomes), cancellation);
        await RejectionStore.MarkReplayedAsync(connection, read, outcomes, cancellation);
        await counters.AddAsync(connection, read, outcomes, cancellation);
        await SenderStore.AddAsync(connection, read, outcomes, cancellation);
    }

    private void IndexProducts(PendingEvent[] events)
    {
        var changes = Array.FindAll(events, one => one.Product is not null);
        catalogue.Add(changes.Select(one => one.Product!));
        Array.ForEach(changes, one => catalogue.AddAliases(one.Product!.ProductId, one.Read.ProductUpdate!.Aliases));
    }

    // Returns the duplicates that can have another message id than their original.
    private static IEnumerable<(ReadEvent, Guid)> GetRepeats(PendingEvent[] events) => events
        .Where(one => one.Outcome.Status == OutcomeStatus.Duplicate
            && (one.Read.BusinessId is not null || OrderBook.GetIds(one.Read).Length > 0))
        .Select(one => (one.Read, one.Outcome.EventId));

    private static List<NewRejection> GetRejections(ReadEvent[] events, EventOutcome[] outcomes)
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

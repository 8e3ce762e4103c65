using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.FeatureStore.Events;

/// <summary>Records events exactly once in the inbox, the history and the online state.</summary>
/// <remarks>
/// Redis is updated before the transaction commits, so a message with an inbox row is always in the online state. If
/// the commit fails, the redelivery finds its id among each entity's applied ids and changes nothing twice.
/// </remarks>
internal sealed class EventWriter
{
    private const int MaxMessages = Page.MaxItems;

    // Half of what a queue delivers concurrently, so a backlog is never delayed.
    private const int FlushThreshold = 32;
    private static readonly TimeSpan _linger = TimeSpan.FromMilliseconds(60);

    private readonly NpgsqlDataSource _database;
    private readonly OnlineFeatures _online;
    private readonly PartitionStore _months;
    private readonly ErasedIds _erased;
    private readonly MessageBatcher<ReceivedMessage> _batcher;

    public EventWriter(NpgsqlDataSource database, OnlineFeatures online, PartitionStore months, ErasedIds erased)
    {
        _database = database;
        _online = online;
        _months = months;
        _erased = erased;
        _batcher = new MessageBatcher<ReceivedMessage>(MaxMessages, RecordBatchAsync, linger: _linger)
        {
            FlushThreshold = FlushThreshold,
        };
    }

    /// <summary>Records a message's events in a batch with other messages.</summary>
    public Task RecordAsync(InboxEntry entry, IReadOnlyList<ShopEvent> events, CancellationToken cancellation) =>
        _batcher.WriteAsync(new ReceivedMessage(entry, events), cancellation);

    /// <summary>Records a payment and any disputes that arrived before it, in a batch with other messages.</summary>
    public Task RecordPaymentAsync(InboxEntry entry, PaymentAttempted payment, CancellationToken cancellation) =>
        _batcher.WriteAsync(
            new ReceivedMessage(entry, ShopEvents.From(payment)) { PaymentId = payment.PaymentId }, cancellation);

    /// <summary>Records a dispute with its payment's entities, or stores it until the payment arrives.</summary>
    public async Task RecordDisputeAsync(InboxEntry entry, PaymentDisputed dispute, CancellationToken cancellation)
    {
        await _months.EnsureAsync([dispute.DisputedAt], cancellation);
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await WriterLockStore.ShareAsync(connection, cancellation);
        if (!await entry.TryRecordAsync(connection, cancellation))
        {
            return;
        }

        // The end of a dispute is not another dispute. History has only its last state.
        RecordedMessage[] recorded = [];
        if (dispute is not { Status: "won" or "lost" or "closed", Backfill: false })
        {
            await DisputeStore.LockPaymentsAsync(connection, [dispute.PaymentId], cancellation);
            if (await DisputeStore.FindPaymentAsync(connection, dispute.PaymentId, cancellation) is { } payment)
            {
                recorded = [new(entry.MessageId, ShopEvents.From(dispute, payment))];
            }
            else
            {
                await DisputeStore.AddAsync(connection, entry.MessageId, dispute, cancellation);
            }
        }

        await StoreAsync(connection, recorded, cancellation);
    }

    private async Task RecordBatchAsync(IReadOnlyList<ReceivedMessage> group, CancellationToken cancellation)
    {
        await _months.EnsureAsync(group.SelectMany(message => message.Events).Select(GetTime), cancellation);
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        await WriterLockStore.ShareAsync(connection, cancellation);
        var added = await InboxEntry.RecordAsync(connection, group.Select(message => message.Entry), cancellation);
        if (added.Count > 0)
        {
            var messages = group
                .Where(message => added.Contains(message.Entry))
                .DistinctBy(message => message.Entry)
                .ToArray();
            RecordedMessage[] recorded =
            [
                .. messages.Select(message => new RecordedMessage(message.Entry.MessageId, message.Events)),
                .. await TakeDisputesAsync(connection, messages, cancellation),
            ];
            await StoreAsync(connection, recorded, cancellation);
        }
    }

    // Takes the disputes that were waiting for these messages' payments, and gives them the payments' entities.
    private static async Task<IReadOnlyList<RecordedMessage>> TakeDisputesAsync(
        NpgsqlConnection connection, IEnumerable<ReceivedMessage> messages, CancellationToken cancellation)
    {
        var payments = messages.Where(message => message.PaymentId is not null && message.Events.Count > 0)
            .ToLookup(message => message.PaymentId!, message => message.Events[0]);
        if (payments.Count == 0)
        {
            return [];
        }

        string[] ids = [.. payments.Select(payment => payment.Key)];
        await DisputeStore.LockPaymentsAsync(connection, ids, cancellation);
        var disputes = await DisputeStore.TakeAsync(connection, ids, cancellation);
        return
        [
            .. disputes.Select(dispute => new RecordedMessage(
                dispute.MessageId, ShopEvents.From(dispute.ToContract(), payments[dispute.PaymentId].First()))),
        ];
    }

    private async Task StoreAsync(
        NpgsqlConnection connection, IReadOnlyList<RecordedMessage> received, CancellationToken cancellation)
    {
        var allowed = await WithoutErasedAsync(connection, received, cancellation);
        allowed = await OrderEventStore.WithoutReplacedAsync(connection, allowed, keepStored: false, cancellation);

        // The inbox is pruned after a few weeks, so a log fill can meet messages that it no longer knows. One such
        // message fails the bulk copy, and the batch is then written message by message.
        var messages = await WriteToMonthsAsync(connection, allowed, mayExist: allowed.Count <= 1, cancellation);
        var all = messages.SelectMany(message => message.Events).ToArray();
        await SignIns.AddAsync(
            connection,
            all.Where(e => e is { Kind: ShopEventKind.CustomerIdentified, Anonymous: not null })
                .Select(e => new SignIn(e.Anonymous!, e.Customer!, GetTime(e))),
            cancellation);
        await _online.ApplyAsync(
            _online.FoldForNow([.. messages.Select(m => KeyValuePair.Create(m.MessageId, m.Events))]), cancellation);
        await connection.CommitAsync(cancellation);
        foreach (var group in all.CountBy(shopEvent => shopEvent.Kind))
        {
            Telemetry.Events.Add(
                group.Value, new KeyValuePair<string, object?>("ecom.event.kind", group.Key.ToString()));
        }
    }

    /// <summary>Adds events to the history, and returns those that are new.</summary>
    /// <remarks>A partition may be dropped while its events are in flight. The next attempt creates it again.</remarks>
    public async Task<IReadOnlyList<RecordedMessage>> WriteToMonthsAsync(
        NpgsqlConnection connection,
        IReadOnlyList<RecordedMessage> messages,
        bool mayExist,
        CancellationToken cancellation)
    {
        try
        {
            if (mayExist)
            {
                return await EventInsertQuery.RunAsync(connection, messages, cancellation);
            }

            await EventInsertQuery.CopyAsync(connection, messages, cancellation);
            return messages;
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.CheckViolation)
        {
            _months.ClearCache();
            throw;
        }
    }

    /// <summary>Returns the messages with current customer ids, and of erased people only their sales.</summary>
    public async Task<IReadOnlyList<RecordedMessage>> WithoutErasedAsync(
        NpgsqlConnection connection, IReadOnlyList<RecordedMessage> messages, CancellationToken cancellation)
    {
        var merged = await MergedCustomers.FindAsync(
            connection, messages.SelectMany(message => message.Events).Select(e => e.Customer), cancellation);
        messages = [.. messages.Select(one => one with { Events = MessageCustomers.Resolve(one.Events, merged) })];
        var ids = messages.SelectMany(message => message.Events).SelectMany(e => new[] { e.Customer, e.Anonymous });
        var erased = await _erased.FindAsync(connection, ids, cancellation);
        if (erased.IsEmpty)
        {
            return messages;
        }

        var kept = messages
            .Select(message => message with { Events = [.. message.Events.SelectMany(e => Without(erased, e))] })
            .ToArray();
        Telemetry.Rejected.Add(messages.Zip(kept, (all, left) => all.Events.Count - left.Events.Count).Sum());
        return kept;
    }

    private static DateTimeOffset GetTime(ShopEvent shopEvent) =>
        DateTimeOffset.FromUnixTimeMilliseconds(shopEvent.AtMs);

    // Another customer's events on an erased customer's browser are retained, but without the browser's id.
    private static IEnumerable<ShopEvent> Without(ErasedSet erased, ShopEvent shopEvent) =>
        (shopEvent.Customer, shopEvent.Anonymous) switch
        {
            ({ } customer, _) when erased.Covers(customer, GetTime(shopEvent)) => KeepSale(shopEvent),
            (null, { } anonymous) when erased.Contains(anonymous) => KeepSale(shopEvent),
            (null, { } anonymous) when !IsFollowUp(shopEvent) && erased.Covers(anonymous, GetTime(shopEvent)) =>
                KeepSale(shopEvent),
            (_, { } anonymous) when erased.Contains(anonymous) => [shopEvent with { Anonymous = null }],
            _ => [shopEvent],
        };

    private static ShopEvent[] KeepSale(ShopEvent shopEvent) =>
        ShopEvents.OrderKinds.Contains(shopEvent.Kind) ? [ErasedSale.From(shopEvent)] : [];

    // These belong to the owner of their order or payment, regardless of their own time.
    private static bool IsFollowUp(ShopEvent shopEvent) =>
        shopEvent.Kind is ShopEventKind.OrderRefunded or ShopEventKind.ProductReturned or ShopEventKind.PaymentDisputed;

    private sealed record ReceivedMessage(InboxEntry Entry, IReadOnlyList<ShopEvent> Events)
    {
        /// <summary>The payment's id, or null if the message is not a payment.</summary>
        public string? PaymentId { get; init; }
    }
}

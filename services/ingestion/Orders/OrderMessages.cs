using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Ledger;

namespace Ecom.Ingestion.Orders;

/// <summary>Creates the messages that take consumers from the published state of orders to their new state.</summary>
/// <param name="cause">The event that changed the orders. The first message gets its id.</param>
internal sealed class OrderMessages(ReadEvent cause)
{
    private static readonly OrderState _empty = new();

    /// <summary>The events to log and publish. An Order Updated event also stays a custom event.</summary>
    public List<ReadEvent> Events { get; } = cause.Order.Edit is null ? [] : [cause];

    /// <summary>Adds the messages for one order, and records them in its history.</summary>
    public void Publish(OrderHistory history)
    {
        var before = history.Published;
        var next = history.Reconcile();
        if (AreEqual(before, KeepUnchanged(before, next)))
        {
            return;
        }

        // Erasure deletes messages by their owner, so no message may describe two people.
        if (next.Order is { } order && GetOwners(before).Any(owner => owner != GetOwner(order)))
        {
            Change(history, _empty);
        }

        Announce(history, before, next);
        next = KeepUnchanged(history.Published, next);
        if (history.Version > 1 || !AreEqual(history.Published, next))
        {
            Change(history, next);
        }
    }

    // Publishes what can be said without OrderChanged, for consumers that do not know that message.
    private void Announce(OrderHistory history, OrderState before, OrderState next)
    {
        if (before.Order is null && next.Order is { } order)
        {
            order = order with { EventId = NextId() };
            history.Published = history.Published with { Order = order };
            Add(order.EventId, order, (order.CustomerId, order.AnonymousId), order.PlacedAt);
        }

        if (before.Cancellation is null && next.Cancellation is { } cancelled)
        {
            cancelled = cancelled with { EventId = NextId() };
            history.Published = history.Published with { Cancellation = cancelled };
            var browser = next.Order is null ? cause.AnonymousId : next.Order.AnonymousId;
            Add(cancelled.EventId, cancelled, (cancelled.CustomerId, browser), cancelled.CancelledAt);
        }

        var reportsRefunds = cause.Message is OrderRefunded || cause.Order.Ledger is not null;
        foreach (var added in reportsRefunds ? FindIncrease(before.Refunds, next.Refunds) : [])
        {
            var refund = added with { EventId = NextId() };
            history.Published = history.Published with { Refunds = [.. history.Published.Refunds, refund] };
            Add(refund.EventId, refund, (refund.CustomerId, refund.AnonymousId), refund.RefundedAt);
        }
    }

    private OrderRefunded[] FindIncrease(IReadOnlyList<OrderRefunded> before, IReadOnlyList<OrderRefunded> next)
    {
        OrderRefunded[] added = [.. next.Where(one => !before.Any(old => AreEqual(old, one)))];
        return added.Length == next.Count - before.Count ? added
            : RefundLedger.GetExcess(next, before) is { } more ? [more with { RefundId = $"{cause.EventId}" }]
            : [];
    }

    private void Change(OrderHistory history, OrderState next)
    {
        var owner = GetOwners(next).Concat(GetOwners(history.Published)).FirstOrDefault();
        var changed = new OrderChanged
        {
            EventId = NextId(),
            OrderId = history.OrderId,
            Version = ++history.Version,
            Previous = history.Published,
            Current = next,
            Removed = history is { WasUndone: true, WasPlaced: false },
            ReceivedAt = cause.ReceivedAt,
            Backfill = cause.Backfill,
            PartitionKey = owner.Customer ?? owner.Browser ?? history.OrderId,
            TraceParent = cause.TraceParent,
        };
        history.Published = next;

        // On a shared browser, the time of the order decides whose event it is.
        var placedAt = owner.Customer is null ? (next.Order ?? changed.Previous.Order)?.PlacedAt : null;
        var changedAt = cause.Order.UpdatedAt ?? cause.OccurredAt;
        if (placedAt is not null && OrderRevisions.From(changed, changedAt) is not null)
        {
            (history.GuestEditTimes ??= [])[changed.Version] = changedAt;
        }

        Add(changed.EventId, changed, owner, placedAt ?? changedAt);
    }

    private void Add(Guid id, object message, (string? Customer, string? Browser) owner, DateTimeOffset at)
    {
        var isSender = owner.Customer == cause.CustomerId && !Events.Exists(one => one.CustomerId == owner.Customer);
        var links = isSender && (message is not OrderRefunded || owner.Browser == cause.AnonymousId);
        Events.Add(cause with
        {
            EventId = id,
            Kind = message.GetType().Name,
            Message = message,
            CustomerId = owner.Customer,
            AnonymousId = links && cause.Link is not null ? cause.AnonymousId : owner.Browser,
            OccurredAt = at,
            Link = links ? cause.Link : null,
            Consents = isSender ? cause.Consents : [],
        });
    }

    private Guid NextId() => Events.Count == 0 ? cause.EventId : NewId();

    private Guid NewId() => Guid.CreateVersion7(cause.ReceivedAt);

    // Unchanged parts stay as they were published, and the others get new ids.
    private OrderState KeepUnchanged(OrderState before, OrderState next)
    {
        // Consumers supply the entries of an order that an earlier release published, so those need no message.
        var counted = before.Order is { Ledger: null } ? OrderLedger.Complete(before) : before;
        return new OrderState
        {
            Order = next.Order is { } order ? KeepOrder(order) ?? order with { EventId = NewId() } : null,
            Cancellation = next.Cancellation is { } cancelled ? KeepCancellation(cancelled) : null,
            Refunds = [.. next.Refunds.Select(refund => KeepRefund(refund) ?? refund with { EventId = NewId() })],
        };

        OrderPlaced? KeepOrder(OrderPlaced sent) =>
            counted.Order is { } old && AreEqual(old, sent) ? before.Order : null;

        OrderCancelled KeepCancellation(OrderCancelled sent) =>
            counted.Cancellation is { } old && old.CustomerId == sent.CustomerId && AreSame(old.Ledger, sent.Ledger)
                ? before.Cancellation!
                : sent with { EventId = NewId() };

        OrderRefunded? KeepRefund(OrderRefunded sent) => before.Refunds.Zip(counted.Refunds)
            .FirstOrDefault(old => AreEqual(old.First, sent) && AreSame(old.Second.Ledger, sent.Ledger)).First;
    }

    private static bool AreSame<T>(IEnumerable<T>? one, IEnumerable<T>? other) =>
        (one ?? []).SequenceEqual(other ?? []);

    private static bool AreEqual(OrderState one, OrderState other) =>
        one.Order?.EventId == other.Order?.EventId && one.Cancellation?.EventId == other.Cancellation?.EventId
        && one.Refunds.Select(refund => refund.EventId).ToHashSet()
            .SetEquals(other.Refunds.Select(refund => refund.EventId));

    private static bool AreEqual(OrderPlaced one, OrderPlaced other) =>
        OrderVersions.AreSame(one.Lines, other.Lines) && AreSame(one.Coupons, other.Coupons)
        && AreSame(one.Charges, other.Charges) && AreSame(one.Ledger, other.Ledger) && one == other with
        {
            EventId = one.EventId,
            Lines = one.Lines,
            Coupons = one.Coupons,
            Charges = one.Charges,
            Ledger = one.Ledger,
            ReceivedAt = one.ReceivedAt,
            PartitionKey = one.PartitionKey,
            TraceParent = one.TraceParent,
            TaxSettings = one.TaxSettings,

            // Not every source of an order states it.
            Discount = one.Discount is null ? null : other.Discount ?? one.Discount,
        };

    private static bool AreEqual(OrderRefunded one, OrderRefunded other) =>
        OrderVersions.AreSame(one.Lines, other.Lines)
        && (one.RefundId, one.Total, one.PaidBack, one.RefundedAt, GetOwner(one))
        == (other.RefundId, other.Total, other.PaidBack, other.RefundedAt, GetOwner(other));

    private static IEnumerable<(string? Customer, string? Browser)> GetOwners(OrderState state) =>
        state.Refunds.Select(GetOwner)
            .Prepend(state.Order is { } order ? GetOwner(order) : default)
            .Append((state.Cancellation?.CustomerId, null))
            .Where(owner => owner != default);

    private static (string?, string?) GetOwner(OrderPlaced order) =>
        (order.CustomerId, order.CustomerId is null ? order.AnonymousId : null);

    private static (string?, string?) GetOwner(OrderRefunded refund) =>
        (refund.CustomerId, refund.CustomerId is null ? refund.AnonymousId : null);
}

using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Orders;

/// <summary>
/// The reports about one order, from which its state is computed regardless of their order of arrival. It is stored as
/// JSON, so its properties keep their names.
/// </summary>
internal sealed class OrderHistory
{
    /// <summary>Starts the id under which a payment's refunds count until an order lists the payment.</summary>
    public const string PaymentPrefix = "payment:";

    /// <summary>The maximum number of refund reports, and of partial cancellations.</summary>
    public const int MaxReports = 200;

    public required string OrderId { get; init; }

    /// <summary>The version of <see cref="Published"/>.</summary>
    public int Version { get; set; } = 1;

    /// <summary>The result of the messages that have been published.</summary>
    public OrderState Published { get; set; } = new();

    /// <summary>Whether the order has been received, even if it has since been erased.</summary>
    public bool WasPlaced { get; set; }

    /// <summary>The newest complete version.</summary>
    public OrderPlaced? Order { get; set; }

    public DateTimeOffset? UpdatedAt { get; set; }

    /// <summary>When the shop edited a guest's order, by version. The log has the time of the order instead.</summary>
    public Dictionary<int, DateTimeOffset>? GuestEditTimes { get; set; }

    /// <summary>The newest Order Updated event.</summary>
    public OrderEdit? Edit { get; set; }

    public OrderCancelled? Cancellation { get; set; }

    /// <summary>The latest time at which the order was known to be cancelled.</summary>
    public DateTimeOffset? CancelledAsOf { get; set; }

    /// <summary>The newest report that the order is not a sale. It cancels only an older version.</summary>
    public OrderCancelled? Unpaid { get; set; }

    public DateTimeOffset? UnpaidAsOf { get; set; }

    public List<PartialCancellation> PartialCancellations { get; init; } = [];

    public List<RefundReport> Refunds { get; set; } = [];

    public List<string> PaymentIds { get; init; } = [];

    /// <summary>For a payment, the history that has taken over its refunds.</summary>
    public string? MovedTo { get; set; }

    /// <summary>Whether rejected refunds wait for the next version.</summary>
    public bool IsAwaited { get; set; }

    public bool IsPayment() => !WasPlaced && OrderId.StartsWith(PaymentPrefix, StringComparison.Ordinal);

    /// <summary>Returns the customers and browsers whose data this is.</summary>
    public string[] GetOwners() =>
    [
        .. Refunds.Select(report => report.Refund.CustomerId ?? report.Refund.AnonymousId)
            .Prepend(Order?.CustomerId ?? Order?.AnonymousId)
            .Append(Cancellation?.CustomerId)
            .OfType<string>()
            .Distinct(),
    ];

    public void Add(OrderPlaced order, DateTimeOffset? updatedAt)
    {
        if (Order is not { } known)
        {
            (Order, UpdatedAt) = WasPlaced ? (null, null) : (order, updatedAt);
            WasPlaced = true;
            return;
        }

        if (updatedAt is null && UpdatedAt is null)
        {
            return;
        }

        // Changes come from the back office, which knows nothing of the customer's visit and may send the current time.
        var isNewer = updatedAt >= (UpdatedAt ?? DateTimeOffset.MinValue);
        var (newer, older) = isNewer ? (order, known) : (known, order);
        var isSameOwner = (newer.CustomerId ?? newer.AnonymousId) == (older.CustomerId ?? older.AnonymousId);
        UpdatedAt = isNewer ? updatedAt : UpdatedAt;
        Order = newer with
        {
            PlacedAt = newer.PlacedAt < older.PlacedAt ? newer.PlacedAt : older.PlacedAt,
            AnonymousId = isSameOwner ? older.AnonymousId ?? newer.AnonymousId : newer.AnonymousId,
            Source = isSameOwner && older.Source != new Source() ? older.Source : newer.Source,
            Backfill = known.Backfill,
        };
    }

    public void Add(OrderEdit edit) => Edit = edit.At < Edit?.At ? Edit : edit;

    public void Add(OrderCancelled cancelled, DateTimeOffset? updatedAt)
    {
        var asOf = updatedAt ?? cancelled.CancelledAt;
        Cancellation = Cancellation is null || CancelledAsOf < UpdatedAt ? cancelled : Cancellation;
        CancelledAsOf = asOf < CancelledAsOf ? CancelledAsOf : asOf;
    }

    public void AddUnpaid(OrderCancelled cancelled, DateTimeOffset asOf)
    {
        if (UnpaidAsOf is null || asOf > UnpaidAsOf)
        {
            (Unpaid, UnpaidAsOf) = (cancelled with { CustomerId = null, PartitionKey = OrderId }, asOf);
        }
    }

    /// <returns>The reason why the refund cannot be added, or null.</returns>
    public Rejection? Add(RefundReport report)
    {
        var (refund, rejection) = Complete(report);
        if (refund is null)
        {
            return rejection;
        }

        report = report with { Refund = refund };
        if (Refunds.FindIndex(report.Repeats) is >= 0 and var index)
        {
            // A shop may report the amount first and the goods later.
            Refunds[index] = refund.Lines.Count > Refunds[index].Refund.Lines.Count ? report : Refunds[index];
            return null;
        }

        if (Refunds.FindIndex(report.Retries) is >= 0 and var first)
        {
            Refunds[first] = Refunds[first] with { MayBeRetried = Refunds[first].MayBeRetried && report.MayBeRetried };
            return null;
        }

        if (report is { IsFull: true, IsCumulative: false }
            && !RefundLedger.Itemise(Refunds.Where(other => other.Ledger == report.Ledger)
                    .Append(report with { Refund = refund with { RefundedAt = DateTimeOffset.MaxValue } }))
                .Exists(one => one.EventId == refund.EventId))
        {
            return new(Reasons.NothingLeft, "$.properties.order_id", "all of the order was refunded already");
        }

        return AddWithinLimit(Refunds, report);
    }

    /// <returns>The reason why the cancellation cannot be added, or null.</returns>
    public Rejection? Add(PartialCancellation cancellation) => AddWithinLimit(PartialCancellations, cancellation);

    /// <summary>Brings the reports in line with the newest version, and returns the resulting state.</summary>
    public OrderState Reconcile()
    {
        Refunds = Refunds.ConvertAll(report => report with
        {
            Refund = AssignToOrder(Complete(report).Refund ?? report.Refund),
            Sent = report.Sent is { } sent ? AssignToOrder(sent) : null,
        });
        Cancellation = Cancellation is null ? null : AssignToOrder(Cancellation);
        var (order, emptiedBy) = GetRemainingOrder();
        return new OrderState
        {
            Order = order,
            Cancellation = (CancelledAsOf < UpdatedAt ? null : Cancellation) ?? emptiedBy
                ?? (UnpaidAsOf > UpdatedAt ? AssignToOrder(Unpaid!) : null),

            // Consumers store a refund once per id, and may hear of it under its order before it leaves the payment.
            Refunds = RefundLedger.Reconcile(Refunds.Where(report => !(report.RequiresOrder && IsPayment())))
                .ConvertAll(refund =>
                    IsPayment() ? refund with { RefundId = PaymentPrefix + refund.RefundId } : refund),
        };
    }

    private static Rejection? AddWithinLimit<T>(List<T> reports, T report)
    {
        if (reports.Count >= MaxReports)
        {
            return new(Reasons.OutOfRange, "$.properties.order_id", $"at most {MaxReports} such events per order");
        }

        reports.Add(report);
        return null;
    }

    private (OrderRefunded? Refund, Rejection? Rejection) Complete(RefundReport report) => RefundCompletion.Complete(
        report.Sent ?? report.Refund, report.FromOrder, report.IsFull ? GetRemainingOrder().Order : GetEditedOrder());

    // Segment's checkout also sends updates before the order is completed.
    private OrderEdit? GetNewerEdit() => Edit?.At > (UpdatedAt ?? Order?.PlacedAt) ? Edit : null;

    private OrderPlaced? GetEditedOrder()
    {
        if (Order is not { } order || GetNewerEdit() is not { } sent)
        {
            return Order;
        }

        var edit = Amounts.Replace(sent, money => money.InCurrencyOf(order.Total));
        return order with
        {
            Lines = edit.Lines,
            Total = edit.Total,
            Tax = edit.Tax,
            Shipping = edit.Shipping,
            Discount = edit.Discount,
        };
    }

    // Tax and discounts shrink with the goods, while shipping stays. An order without any goods left is cancelled.
    private (OrderPlaced? Order, OrderCancelled? EmptiedBy) GetRemainingOrder()
    {
        var (order, since) = (GetEditedOrder(), GetNewerEdit()?.At ?? UpdatedAt ?? DateTimeOffset.MinValue);
        var cancellations = PartialCancellations.FindAll(one => one.At >= since);
        if (order is null || cancellations.Count == 0)
        {
            return (order, null);
        }

        var units = cancellations.SelectMany(one => one.Units)
            .ToLookup(line => RefundedVariants.GetSoldId(line, order.Lines), line => line.Quantity);
        var lines = RefundLedger.Subtract(order.Lines, units);
        if (lines.Length == 0)
        {
            return (order, AssignToOrder(cancellations.MaxBy(one => one.At)!.Event));
        }

        var share = GetValue(order.Lines) is > 0 and var value ? GetValue(lines) / value : 1;
        var shipping = Math.Min(order.Total.Amount, order.Shipping?.Amount ?? 0);
        var total = order.Total.WithAmount(shipping + (long)decimal.Round((order.Total.Amount - shipping) * share));
        var tax = order.Tax?.WithAmount((long)decimal.Round(order.Tax.Amount * share));
        var discount = order.Discount?.WithAmount((long)decimal.Round(order.Discount.Amount * share));
        return (order with { Lines = lines, Total = total, Tax = tax, Discount = discount }, null);

        static decimal GetValue(IEnumerable<OrderLine> goods) =>
            goods.Sum(line => (decimal)line.UnitPrice.Amount * line.Quantity);
    }

    // A back office may send a refund under its own user id, which does not identify the customer.
    private OrderRefunded AssignToOrder(OrderRefunded refund) => Order is null
        ? refund with { OrderId = OrderId }
        : refund with
        {
            OrderId = OrderId,
            CustomerId = Order.CustomerId,
            AnonymousId = Order.AnonymousId,
            PartitionKey = Order.CustomerId ?? OrderId,
        };

    private OrderCancelled AssignToOrder(OrderCancelled cancelled) => Order is null
        ? cancelled
        : cancelled with { CustomerId = Order.CustomerId, PartitionKey = Order.CustomerId ?? OrderId };
}

/// <summary>The cancellation of some units. It applies to the versions of the order that are not newer.</summary>
internal sealed record PartialCancellation(DateTimeOffset At, IReadOnlyList<OrderLine> Units, OrderCancelled Event);

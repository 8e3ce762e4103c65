using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Orders;
using Ecom.Ledger;
using Ecom.Storage.Erasure;

namespace Ecom.Analytics.Sales;

/// <summary>What is known about one order. Duplicates and any order of its messages give the same ledger.</summary>
/// <remarks>It is stored as JSON, so the names of its properties and of those of its parts must not change.</remarks>
internal sealed class OrderRecord
{
    /// <summary>Starts the key of a refund without an order. No id contains a line break.</summary>
    public const char WithoutOrder = '\n';

    private static readonly JsonSerializerOptions _json =
        new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, IgnoreReadOnlyProperties = true };

    /// <summary>The version of the newest change, or 0 if the order has not changed.</summary>
    public int Version { get; set; }

    public bool IsBot { get; set; }

    public StoredOrder? Order { get; set; }

    /// <summary>When ingestion received the first version; null for an imported order.</summary>
    public DateTimeOffset? ReceivedAt { get; set; }

    public DateTimeOffset? CancelledAt { get; set; }

    public List<StoredRefund> Refunds { get; set; } = [];

    /// <summary>The newest change, if ingestion made it without knowing the order.</summary>
    public OrderlessChange? Orderless { get; set; }

    /// <summary>The rows of an erased person's order, which have no order id; null unless it is erased.</summary>
    public long[]? ErasedSales { get; set; }

    /// <summary>Returns the key of the ledger that a message belongs to, or null if it is about no order.</summary>
    public static string? GetKey(object message) => message switch
    {
        OrderPlaced order => order.OrderId,
        OrderChanged change when change.Previous.Refunds.Concat(change.Current.Refunds).FirstOrDefault()
            is { OrderId: null } note => GetKey(note),
        OrderChanged change => change.OrderId,
        OrderCancelled cancellation => cancellation.OrderId,
        OrderRefunded refund => GetKey(refund.OrderId, refund.RefundId),
        _ => null,
    };

    /// <summary>Returns the key of a ledger. A refund without an order has its own.</summary>
    public static string GetKey(string? orderId, string? refundId) => orderId ?? WithoutOrder + refundId;

    public static OrderRecord Parse(string json) => JsonSerializer.Deserialize<OrderRecord>(json, _json)!;

    public string ToJson() => JsonSerializer.Serialize(this, _json);

    public void Apply(object message)
    {
        var placed = message as OrderPlaced ?? (message as OrderChanged)?.Current.Order;
        if (placed is { Backfill: false } && !(ReceivedAt < placed.ReceivedAt))
        {
            ReceivedAt = placed.ReceivedAt;
        }

        switch (message)
        {
            case OrderChanged { Previous.Order: null, Current.Order: null, Removed: false } change:
                Orderless = change.Version <= (Orderless?.Version ?? Version) ? Orderless : new(
                    change.Version,
                    [.. change.Current.Refunds.Select(StoredRefund.From)],
                    change.Current.Cancellation?.CancelledAt);
                break;
            case OrderChanged change when change.Version > Version:
                Orderless = Orderless?.Version > change.Version ? Orderless : null;
                (Version, CancelledAt) = (change.Version, change.Current.Cancellation?.CancelledAt);
                Refunds = [.. change.Current.Refunds.Select(StoredRefund.From)];
                SetOrder(placed);
                break;
            case OrderPlaced when Version == 0:
                SetOrder(placed);
                break;
            case OrderCancelled cancellation when Version == 0:
                CancelledAt = cancellation.CancelledAt;
                break;
            case OrderRefunded refund when Version == 0 && !Refunds.Exists(known => known.Id == refund.RefundId):
                Refunds.Add(StoredRefund.From(refund));
                break;
        }

        // Erasure finds a ledger through its sales, so it must name nobody else. An order that ingestion does not know
        // is about to be erased or removed, and in the second case the refunds need their owners.
        Refunds = Normalise(Refunds, hasOwners: Order is null && Orderless is null);
        Orderless = Orderless is null ? null : Orderless with { Refunds = Normalise(Orderless.Refunds, true) };

        List<StoredRefund> Normalise(List<StoredRefund> refunds, bool hasOwners) => IsBot ? [] :
        [
            .. refunds.Select(refund => hasOwners ? refund : refund with { Customer = null, Browser = null })
                .OrderBy(refund => refund.At).ThenBy(refund => refund.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns whether an erasure covers the order or its refunds.</summary>
    public bool IsErased(ErasedSet erased) => ErasedSales is not null
        || (Order is { } order
            ? erased.Covers(order.Customer ?? order.Browser, order.At)
            : GetRefunds().Exists(refund => erased.Covers(refund.Customer ?? refund.Browser, refund.At)));

    /// <summary>Removes ids and texts. Refunds keep a hash of their id, so that a repeated one counts once.</summary>
    public void Erase(Func<string, string> hash)
    {
        ErasedSales ??= [];
        Order = Order is null ? null : Order with
        {
            Customer = null,
            Browser = null,
            Coupon = Order.Coupon is null or "" ? Order.Coupon : "(erased)",
            Entries = WithoutNotes(Order.Entries),
        };
        Refunds = WithoutIds(Refunds);
        Orderless = Orderless is null ? null : Orderless with { Refunds = WithoutIds(Orderless.Refunds) };

        List<StoredRefund> WithoutIds(List<StoredRefund> refunds) =>
        [
            .. refunds.Select(refund => refund with
            {
                Id = refund.Id[0] == WithoutOrder ? refund.Id : WithoutOrder + hash(refund.Id),
                Customer = null,
                Browser = null,
                Entries = refund.Entries is null ? null : WithoutNotes(refund.Entries),
                Lines = [.. refund.Lines.Select(line => line with { Coupon = null })],
            }).DistinctBy(refund => refund.Id),
        ];

        static LedgerEntry[] WithoutNotes(IEnumerable<LedgerEntry> entries) =>
            [.. entries.Select(entry => entry with { Note = null })];
    }

    /// <summary>Returns the rows of the order, its refunds and its cancellation.</summary>
    public IEnumerable<Sale> GetSales(string key)
    {
        var (refunded, cancelledAt) = (GetRefunds(), CancelledAt ?? Orderless?.CancelledAt);
        if (Order is not { } order)
        {
            return refunded.Select(refund => new Sale(Sale.RefundKind, refund.At, refund.ToMessage().GetEntries())
            {
                OrderId = key[0] == WithoutOrder ? null : key,
                RefundId = key[0] == WithoutOrder ? key[1..] : refund.Id,
                Customer = refund.Customer,
                Browser = refund.Browser,
                Country = refund.Country,
            });
        }

        var sold = order.Entries;
        var (refunds, rest) =
            OrderLedger.Reverse(sold, order.Currency, refunded.ConvertAll(one => one.ToMessage()), cancelledAt);
        var byAction = sold.ToLookup(entry => entry.Action);
        var soldAt = sold.GetSoldAt(order.At);
        List<Sale> sales =
        [
            new(Sale.OrderKind, soldAt, [.. byAction[LedgerActions.Sale]]) { ReceivedAt = ReceivedAt },
            .. byAction[LedgerActions.Edit].GroupBy(one => one.At, (at, all) => new Sale(Sale.EditKind, at, [.. all])),
            .. refunded.Zip(refunds, (one, all) => new Sale(Sale.RefundKind, one.At, all) { RefundId = one.Id })
                .Where(sale => !(sale.At >= cancelledAt)),
        ];
        if (cancelledAt is not null)
        {
            sales.Add(new(Sale.CancellationKind, cancelledAt.Value, rest));
        }

        return sales.Select(sale =>
            sale with { OrderId = key, Order = order, Customer = order.Customer, Browser = order.Browser });
    }

    // Ingestion forgets an erased order with its refunds, so what it says afterwards adds to them.
    private List<StoredRefund> GetRefunds() => Orderless is null ? Refunds
        : Order is null ? Orderless.Refunds
        : [.. Orderless.Refunds.UnionBy(Refunds, refund => refund.Id).OrderBy(refund => refund.At)];

    private void SetOrder(OrderPlaced? order)
    {
        IsBot = order is { Source.IsBot: true };
        Order = order is null || IsBot ? null : StoredOrder.From(order);
    }
}

/// <summary>The refunds and the cancellation of an order that has not arrived yet, or that was erased.</summary>
internal sealed record OrderlessChange(int Version, List<StoredRefund> Refunds, DateTimeOffset? CancelledAt);

using Ecom.Analytics.Visits;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Analytics.Sales;

/// <summary>The parts of an order that its sales depend on.</summary>
/// <param name="At">When it was placed.</param>
/// <param name="Currency">The order's currency.</param>
internal sealed record StoredOrder(DateTimeOffset At, string Currency)
{
    public IReadOnlyList<LedgerEntry> Entries { get; init; } = [];

    public string? Customer { get; init; }

    public string? Browser { get; init; }

    public string? Country { get; init; }

    public string? Coupon { get; init; }

    public string? Channel { get; init; }

    public string? Campaign { get; init; }

    public string? Device { get; init; }

    public string? SalesChannel { get; init; }

    public static StoredOrder From(OrderPlaced order)
    {
        var coupon = string.Join(", ", order.Lines.Select(line => line.Coupon).OfType<string>()
            .Union(order.Coupons).Order(StringComparer.Ordinal));
        var source = TrafficSource.FromOrder(order.Source);
        return new(order.PlacedAt, order.Total.Currency)
        {
            Entries = order.GetEntries(),
            Customer = order.CustomerId,
            Browser = order.AnonymousId,
            Country = order.Country ?? order.Source.IpCountry,
            Coupon = coupon,
            Channel = source.Channel,
            Campaign = source.Campaign,
            Device = order.Source.DeviceKind,
            SalesChannel = order.Affiliation,
        };
    }
}

/// <summary>The parts of a refund that its sales depend on.</summary>
/// <param name="Id">The shop's id for the refund.</param>
/// <param name="At">When it was made.</param>
/// <param name="Total">The refunded amount.</param>
internal sealed record StoredRefund(string Id, DateTimeOffset At, Money Total)
{
    /// <summary>The published entries, or null if ingestion did not know the order.</summary>
    public IReadOnlyList<LedgerEntry>? Entries { get; init; }

    public IReadOnlyList<OrderLine> Lines { get; init; } = [];

    public Money? Tax { get; init; }

    public Money? Shipping { get; init; }

    public string? Country { get; init; }

    public string? Customer { get; init; }

    public string? Browser { get; init; }

    public static StoredRefund From(OrderRefunded refund) => new(refund.RefundId, refund.RefundedAt, refund.Total)
    {
        Entries = refund.Ledger,
        Lines = refund.Lines,
        Tax = refund.Tax,
        Shipping = refund.Shipping,
        Country = refund.Country,
        Customer = refund.CustomerId,
        Browser = refund.AnonymousId,
    };

    public OrderRefunded ToMessage() => new()
    {
        EventId = Guid.Empty,
        RefundId = Id,
        Ledger = Entries,
        Lines = Lines,
        Total = Total,
        Tax = Tax,
        Shipping = Shipping,
        RefundedAt = At,
        ReceivedAt = At,
        PartitionKey = Id,
    };
}

using Ecom.Analytics.Visits;
using Ecom.Contracts;
using Ecom.Contracts.Orders;

namespace Ecom.Analytics.Sales;

/// <summary>The parts of an order that its sales depend on.</summary>
/// <param name="At">When it was placed.</param>
/// <param name="Paid">The total in the order's currency.</param>
/// <param name="Currency">The order's currency.</param>
/// <param name="Amounts">The amounts in the base currency.</param>
internal sealed record StoredOrder(DateTimeOffset At, long Paid, string Currency, OrderAmounts Amounts)
{
    public string? Customer { get; init; }

    public string? Browser { get; init; }

    public string? Country { get; init; }

    public string? Coupon { get; init; }

    public string? Channel { get; init; }

    public string? Campaign { get; init; }

    public string? Device { get; init; }

    public static StoredOrder From(OrderPlaced order)
    {
        var coupon = string.Join(", ", order.Lines.Select(line => line.Coupon).OfType<string>()
            .Union(order.Coupons).Order(StringComparer.Ordinal));
        var amounts = OrderAmounts.Calculate(
            order.Lines, order.Total, order.Tax, order.Shipping, order.Discount, coupon.Length > 0);
        var source = TrafficSource.FromOrder(order.Source);
        return new(order.PlacedAt, order.Total.Amount, order.Total.Currency, amounts)
        {
            Customer = order.CustomerId,
            Browser = order.AnonymousId,
            Country = order.Country ?? order.Source.IpCountry,
            Coupon = coupon,
            Channel = source.Channel,
            Campaign = source.Campaign,
            Device = order.Source.DeviceKind,
        };
    }
}

/// <summary>The parts of a refund that its sales depend on.</summary>
/// <param name="Id">The shop's id for the refund.</param>
/// <param name="At">When it was made.</param>
/// <param name="Total">The refunded amount.</param>
/// <param name="Alone">The amounts that count while its order is unknown.</param>
internal sealed record StoredRefund(string Id, DateTimeOffset At, Money Total, OrderAmounts Alone)
{
    public Money? Tax { get; init; }

    public Money? Shipping { get; init; }

    public string? Country { get; init; }

    public string? Customer { get; init; }

    public string? Browser { get; init; }

    public static StoredRefund From(OrderRefunded refund)
    {
        var alone = OrderAmounts.Calculate(refund.Lines, refund.Total, refund.Tax, refund.Shipping);
        return new(refund.RefundId, refund.RefundedAt, refund.Total, alone)
        {
            Tax = refund.Tax,
            Shipping = refund.Shipping,
            Country = refund.Country,
            Customer = refund.CustomerId,
            Browser = refund.AnonymousId,
        };
    }
}

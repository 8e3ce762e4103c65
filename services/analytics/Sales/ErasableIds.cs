using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Profiles;

namespace Ecom.Analytics.Sales;

/// <summary>Lists the ids in a message that an erasure may have recorded, each with its event time.</summary>
/// <remarks>
/// Erased orders and refunds still count, and a repeated message need not name their owner. Their own ids are therefore
/// recorded too.
/// </remarks>
internal static class ErasableIds
{
    public static string ForOrder(string key) => $"order\n{key}";

    public static string ForRefund(string key, string refundId) => $"refund\n{key}\n{refundId}";

    public static IEnumerable<(string? Id, DateTimeOffset At)> Get(object? message) => message switch
    {
        OrderPlaced order => At(order.PlacedAt, order.CustomerId ?? order.AnonymousId, ForOrder(order.OrderId)),
        OrderCancelled order => At(order.CancelledAt, order.CustomerId, ForOrder(order.OrderId)),
        OrderRefunded refund => At(
            refund.RefundedAt,
            refund.CustomerId ?? refund.AnonymousId,
            ForRefund(OrderRecord.GetKey(refund)!, refund.RefundId)),
        OrderChanged change => Get(change.Previous).Concat(Get(change.Current)),
        OrderState { Order: { } order } => Get(order),
        OrderState state => state.Refunds.SelectMany(Get).Concat(Get(state.Cancellation)),
        CustomerIdentified customer => At(customer.IdentifiedAt, customer.CustomerId, customer.AnonymousId),
        CustomerProfileChanged profile => At(profile.ChangedAt, profile.CustomerId),
        SegmentsAssigned segments => At(segments.AssignedAt, segments.Customers.Select(one => one.CustomerId)),
        _ => [],
    };

    private static IEnumerable<(string?, DateTimeOffset)> At(DateTimeOffset at, params IEnumerable<string?> ids) =>
        ids.Select(id => (id, at));
}

using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Features;

namespace Ecom.Fraud.Features;

/// <summary>
/// Converts messages without the link between a guest and the customer whose address they typed. The guest's device
/// must not become one that the customer is known to use.
/// </summary>
internal static class TrustedEvents
{
    public static IReadOnlyList<ShopEvent> From(CustomerIdentified link) => link.IsGuest ? [] : ShopEvents.From(link);

    public static IReadOnlyList<ShopEvent> From(OrderPlaced order) => ShopEvents.From(Unlink(order)!);

    public static IReadOnlyList<ShopEvent> From(OrderChanged change) => ShopEvents.From(change with
    {
        Previous = change.Previous with { Order = Unlink(change.Previous.Order) },
        Current = change.Current with { Order = Unlink(change.Current.Order) },
    });

    private static OrderPlaced? Unlink(OrderPlaced? order) =>
        order is { IsGuest: true } ? order with { CustomerId = null } : order;
}

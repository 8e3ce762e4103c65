using Ecom.Contracts.Orders;

namespace Ecom.Ingestion.Orders;

/// <summary>Finds the edits among the changes of an order.</summary>
internal static class OrderRevisions
{
    /// <summary>Returns null if something else changed, such as a refund or the customer.</summary>
    public static OrderRevision? From(OrderChanged change, DateTimeOffset loggedAt)
    {
        if (change is not { Previous.Order: { } before, Current.Order: { } after })
        {
            return null;
        }

        QuantityChange[] lines =
        [
            .. after.Lines.Select(line => (line.ProductId, line.Quantity))
                .Concat(before.Lines.Select(line => (line.ProductId, Quantity: -line.Quantity)))
                .GroupBy(line => line.ProductId, (id, both) => new QuantityChange(id, both.Sum(line => line.Quantity)))
                .Where(line => line.Quantity != 0),
        ];

        // A guest's change is logged at the time of the order.
        var at = after.CustomerId is null ? change.ReceivedAt : loggedAt;
        return lines is [] && before.Total == after.Total
            ? null
            : new(at, before.Total, after.Total, lines) { Version = change.Version };
    }

    /// <summary>Replaces the time at which a guest's change arrived with the shop's time, if that is known.</summary>
    public static OrderRevision WithShopTime(this OrderRevision edit, OrderHistory history) =>
        history.GuestEditTimes is { } times && times.TryGetValue(edit.Version, out var at)
            ? edit with { EditedAt = at }
            : edit;
}

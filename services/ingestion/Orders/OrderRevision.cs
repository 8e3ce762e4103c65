using Ecom.Contracts;
using Ecom.Contracts.Orders;

namespace Ecom.Ingestion.Orders;

/// <summary>An edit or partial cancellation that changed an order's quantities or total.</summary>
/// <param name="EditedAt">When the shop made the change.</param>
/// <param name="PreviousTotal">The total before the change.</param>
/// <param name="Total">The total after the change.</param>
/// <param name="Lines">The products whose quantity changed.</param>
internal sealed record OrderRevision(
    DateTimeOffset EditedAt, Money PreviousTotal, Money Total, IReadOnlyList<QuantityChange> Lines)
{
    private int Version { get; init; }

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
    public OrderRevision WithShopTime(OrderHistory history) =>
        this with { EditedAt = history.GuestEditTimes?.GetValueOrDefault(Version, EditedAt) ?? EditedAt };
}

/// <summary>A change in the ordered quantity of a product.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Quantity">The number of units added. It is negative if units were removed.</param>
internal sealed record QuantityChange(string ProductId, int Quantity);

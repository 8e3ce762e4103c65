using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Ingestion.Orders;

/// <summary>The quantity of each product that an order had at some time.</summary>
internal sealed record KnownGoods(DateTimeOffset At, Dictionary<string, decimal> Quantities)
{
    // The time of an export is itself an estimate, so it disproves nothing.
    public static KnownGoods? From(OrderPlaced order, DateTimeOffset? at) => at is null || order.TaxesIncluded is null
        ? null
        : new(at.Value, order.Lines.ToDictionary(line => line.ProductId, OrderFacts.GetQuantity));

    /// <summary>Removes the guess that an exchange added goods, if the order had them before.</summary>
    public OrderPlaced Correct(OrderPlaced order) =>
        order with { Lines = [.. order.Lines.Select(line => WasThere(line) ? line with { Added = null } : line)] };

    private bool WasThere(OrderLine line) => line.Added is { Estimated: true } added && At < added.At
        && Quantities.GetValueOrDefault(line.ProductId) >= line.GetQuantity();
}

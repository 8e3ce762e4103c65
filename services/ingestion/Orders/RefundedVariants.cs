using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Ledger;

namespace Ecom.Ingestion.Orders;

/// <summary>
/// Gives refunded and cancelled lines the ids that they have in their order. They may name only the parent, and an
/// order that arrived before the catalogue is stored under the parent.
/// </summary>
internal static class RefundedVariants
{
    public static string GetSoldId(OrderLine line, IReadOnlyList<OrderLine> sold) =>
        (sold.FirstOrDefault(one => one.ProductId == line.ProductId)
            ?? sold.FirstOrDefault(one => one.ProductId == line.ParentId || one.ParentId == line.ProductId)
            ?? line).ProductId;

    public static (OrderRefunded Refund, FromOrder? Missing) Match(
        OrderRefunded refund, FromOrder? missing, OrderPlaced? order)
    {
        var ids = refund.Lines.DistinctBy(line => line.ProductId)
            .ToDictionary(line => line.ProductId, line => GetSoldId(line, order?.Lines ?? []));
        if (ids.All(id => id.Key == id.Value))
        {
            return (refund, missing);
        }

        string GetId(string id) => ids.GetValueOrDefault(id, id);
        var lines = refund.Lines.GroupBy(line => GetId(line.ProductId))
            .Select(same => OrderVersions.WithQuantity(
                same.First() with { ProductId = same.Key }, same.Sum(OrderFacts.GetQuantity)));
        return (
            refund with { Lines = [.. lines] },
            missing is null ? null : missing with { Products = missing.Products.Select(GetId).ToHashSet() });
    }
}

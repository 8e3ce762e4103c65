using Ecom.Contracts.Orders;
using Ecom.Ledger;

namespace Ecom.Forecasting.Sales;

/// <summary>The refunds in one message. A change lists all of an order's, and version 1 adds a single one.</summary>
internal sealed record OrderReturns(string OrderId, int Version, IReadOnlyList<OrderRefunded> Refunds)
{
    public static OrderReturns From(OrderRefunded refund) => new(refund.GetChangeId(), 1, [refund]);

    public static OrderReturns From(OrderChanged change) =>
        new(change.OrderId, change.Version, OrderLedger.Complete(change.Current).Refunds);

    /// <summary>Returns the rows of <c>return_lines</c>. A refund of money alone has none.</summary>
    public IEnumerable<object> GetRows() =>
        from refund in Refunds
        let entries = refund.GetEntries().ToLookup(entry => entry.ProductId)
        from line in refund.Lines
        where entries[line.ProductId].All(entry => entry.Kind == LedgerKinds.Product)
        select new
        {
            OrderId,
            Version,
            refund.RefundId,
            line.ProductId,
            ReturnedAt = refund.RefundedAt,
            Units = OrderFacts.ToUnits(-entries[line.ProductId].Sum(entry => entry.Quantity)),
            StatedUnits = line.Quantity,
            line.Restocked,
            Imported = refund.Backfill,
        };
}

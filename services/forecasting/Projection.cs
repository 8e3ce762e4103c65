using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Forecasting.Refresh;
using Ecom.Forecasting.Sales;
using Ecom.Messaging;

namespace Ecom.Forecasting;

/// <summary>Stores products, sales and returns. Their ids and versions make that idempotent.</summary>
internal sealed class Projection(ProductWriter products, SalesStore sales, ReturnStore returns)
    : IProjection<ProductChanged>, IProjection<OrderPlaced>, IProjection<OrderChanged>, IProjection<OrderCancelled>,
        IProjection<OrderRefunded>
{
    public Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation) => message switch
    {
        ProductChanged product => products.SaveAsync(product, cancellation),
        OrderRefunded refund => returns.SaveAsync(OrderReturns.From(refund), cancellation),
        OrderChanged change => Task.WhenAll(
            sales.SaveAsync(change, cancellation), returns.SaveAsync(OrderReturns.From(change), cancellation)),
        _ => sales.SaveAsync(message, cancellation),
    };
}

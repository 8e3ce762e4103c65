using Ecom.Contracts.Orders;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Records returns, so that a returned product does not become due again.</summary>
internal sealed class OrderRefundedConsumer(PurchaseStore purchases, ListUpdater updater, ImportedVisitorStore imported)
    : IConsumer<OrderRefunded>
{
    public async Task Consume(ConsumeContext<OrderRefunded> context)
    {
        var (refund, cancellation) = (context.Message, context.CancellationToken);
        if (refund.OrderId is { } orderId && await purchases.RefundAsync(orderId, refund, cancellation) is { } visitor)
        {
            await (refund.Backfill
                ? imported.AddAsync([visitor], cancellation)
                : updater.ApplyAsync([visitor], cancellation));
        }
    }
}

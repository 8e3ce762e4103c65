using Ecom.Contracts.Orders;
using MassTransit;

namespace Ecom.Forecasting.Sales;

/// <summary>Removes a cancelled order from the demand, regardless of which of the two messages arrives first.</summary>
internal sealed class OrderCancelledConsumer(SalesStore sales) : IConsumer<OrderCancelled>
{
    public Task Consume(ConsumeContext<OrderCancelled> context) =>
        sales.CancelAsync(context.Message.OrderId, context.Message.Backfill, context.CancellationToken);
}

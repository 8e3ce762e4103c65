using Ecom.Contracts.Orders;
using Ecom.Forecasting.Storage;
using MassTransit;

namespace Ecom.Forecasting.Consumers;

/// <summary>Removes a cancelled order from the demand, regardless of which of the two messages arrives first.</summary>
internal sealed class OrderCancelledConsumer(SalesStore sales) : IConsumer<OrderCancelled>
{
    public Task Consume(ConsumeContext<OrderCancelled> context) =>
        sales.CancelAsync(context.Message.OrderId, context.Message.Backfill, context.CancellationToken);
}

using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Reverses what was not refunded of an order.</summary>
[Batched]
internal sealed class OrderCancelledConsumer(SalesWriter sales) : IConsumer<OrderCancelled>
{
    public Task Consume(ConsumeContext<OrderCancelled> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}

using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Counts a refund on its own day.</summary>
[Batched]
internal sealed class OrderRefundedConsumer(SalesWriter sales) : IConsumer<OrderRefunded>
{
    public Task Consume(ConsumeContext<OrderRefunded> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}

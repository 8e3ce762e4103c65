using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Counts an order.</summary>
[Batched]
internal sealed class OrderPlacedConsumer(SalesWriter sales) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}

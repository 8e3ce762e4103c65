using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Replaces an order, its refunds and its cancellation with their newest version.</summary>
[Batched]
internal sealed class OrderChangedConsumer(SalesWriter sales) : IConsumer<OrderChanged>
{
    public Task Consume(ConsumeContext<OrderChanged> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}

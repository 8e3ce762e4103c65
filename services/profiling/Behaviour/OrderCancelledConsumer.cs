using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Removes a cancelled order from profiles and baskets, whichever message arrives first.</summary>
[Batched]
internal sealed class OrderCancelledConsumer(CustomerHistoryWriter history) : IConsumer<OrderCancelled>
{
    public Task Consume(ConsumeContext<OrderCancelled> context) =>
        history.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}

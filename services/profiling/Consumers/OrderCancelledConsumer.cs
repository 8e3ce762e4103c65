using Ecom.Contracts.Orders;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Removes a cancelled order from profiles and baskets, whichever message arrives first.</summary>
[Gathered]
internal sealed class OrderCancelledConsumer(CustomerHistory history) : IConsumer<OrderCancelled>
{
    public Task Consume(ConsumeContext<OrderCancelled> context) =>
        history.RecordAsync(InboxEntry.Of(context), context.Message, context.CancellationToken);
}

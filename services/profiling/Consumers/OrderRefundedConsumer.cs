using Ecom.Contracts.Orders;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Stores refunds.</summary>
[Gathered]
internal sealed class OrderRefundedConsumer(CustomerHistory history) : IConsumer<OrderRefunded>
{
    public Task Consume(ConsumeContext<OrderRefunded> context) =>
        history.RecordAsync(InboxEntry.Of(context), context.Message, context.CancellationToken);
}

using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores refunds.</summary>
[Batched]
internal sealed class OrderRefundedConsumer(CustomerHistoryWriter history) : IConsumer<OrderRefunded>
{
    public Task Consume(ConsumeContext<OrderRefunded> context) =>
        history.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}

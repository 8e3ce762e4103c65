using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores orders and baskets, ignoring bots.</summary>
[Batched]
internal sealed class OrderPlacedConsumer(CustomerHistoryWriter history) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) =>
        context.Message.Source.IsBot
            ? Task.CompletedTask
            : history.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}

using Ecom.Contracts.Orders;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Stores orders and baskets, ignoring bots.</summary>
[Gathered(InBundles = true)]
internal sealed class OrderPlacedConsumer(CustomerHistory history) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) =>
        context.Message.Source.IsBot
            ? Task.CompletedTask
            : history.RecordAsync(InboxEntry.Of(context), context.Message, context.CancellationToken);
}

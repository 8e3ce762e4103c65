using Ecom.Contracts.Orders;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Forecasting.Consumers;

/// <summary>Adds what was sold; robots count nothing. Idempotent: order and product are the key.</summary>
[Gathered(InBundles = true)]
internal sealed class OrderPlacedConsumer(SalesStore sales) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) =>
        context.Message.Source.IsBot
            ? Task.CompletedTask
            : sales.AddAsync(context.Message, context.CancellationToken);
}

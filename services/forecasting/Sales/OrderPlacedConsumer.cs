using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Forecasting.Sales;

/// <summary>Records sales, ignoring bots. It is idempotent, because order and product form the key.</summary>
[Batched]
internal sealed class OrderPlacedConsumer(SalesStore sales) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) =>
        context.Message.Source.IsBot
            ? Task.CompletedTask
            : sales.AddAsync(context.Message, context.CancellationToken);
}

using Ecom.Contracts.Orders;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Forecasting.Sales;

/// <summary>Records returned goods. It is idempotent, because order, refund and product form the key.</summary>
[Batched]
internal sealed class OrderRefundedConsumer(ReturnStore returns) : IConsumer<OrderRefunded>
{
    public Task Consume(ConsumeContext<OrderRefunded> context) =>
        returns.SaveAsync(OrderReturns.From(context.Message), context.CancellationToken);
}

using Ecom.Contracts.Orders;
using MassTransit;

namespace Ecom.Forecasting.Sales;

/// <summary>Replaces the sales and returns of an order with those of its newest version.</summary>
internal sealed class OrderChangedConsumer(SalesStore sales, ReturnStore returns) : IConsumer<OrderChanged>
{
    public async Task Consume(ConsumeContext<OrderChanged> context)
    {
        await sales.ChangeAsync(context.Message, context.CancellationToken);
        await returns.SaveAsync(OrderReturns.From(context.Message), context.CancellationToken);
    }
}

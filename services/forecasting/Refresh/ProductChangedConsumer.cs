using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Forecasting.Refresh;

/// <summary>
/// Stores a product's price, stock, availability, group and parts. The highest version wins, so it is idempotent.
/// </summary>
[Batched]
internal sealed class ProductChangedConsumer(ProductWriter products) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) =>
        products.WriteAsync(context.Message, context.CancellationToken);
}

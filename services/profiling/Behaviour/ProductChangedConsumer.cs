using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores product details. Idempotent: the highest version wins.</summary>
[Batched]
internal sealed class ProductChangedConsumer(ProductStore products) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) => context.Message.IsStockOnly
        ? Task.CompletedTask
        : products.SaveAsync(context.Message, context.CancellationToken);
}

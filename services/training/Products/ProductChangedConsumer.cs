using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Training.Products;

/// <summary>
/// Stores product attributes for content-based models. The highest version wins, so it is idempotent.
/// </summary>
[Batched]
internal sealed class ProductChangedConsumer(CatalogueStore catalogue) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) => context.Message.IsStockOnly
        ? Task.CompletedTask
        : catalogue.UpsertAsync(context.Message, context.CancellationToken);
}

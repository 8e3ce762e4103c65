using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Recommendation.Products;

/// <summary>
/// Stores a product's name, category, stock and availability. The highest version wins, so it is idempotent.
/// </summary>
[Batched]
internal sealed class ProductChangedConsumer(CatalogueStore catalogue) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) =>
        catalogue.UpsertAsync(context.Message, context.CancellationToken);
}

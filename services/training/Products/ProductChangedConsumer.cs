using Ecom.Contracts.Catalogue;
using MassTransit;

namespace Ecom.Training.Products;

/// <summary>
/// Stores product attributes for content-based models. The highest version wins, so it is idempotent.
/// </summary>
internal sealed class ProductChangedConsumer(CatalogueStore catalogue) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) =>
        catalogue.UpsertAsync(context.Message, context.CancellationToken);
}

using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Training.Products;

namespace Ecom.Training;

/// <summary>Stores products for content-based models. The highest version wins.</summary>
internal sealed class Projection(CatalogueStore catalogue)
    : IProjection<ProductChanged>
{
    public Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation) =>
        message is ProductChanged { IsStockOnly: false } product
            ? catalogue.SaveAsync(product, cancellation)
            : Task.CompletedTask;
}

using Ecom.Contracts.Catalogue;
using Ecom.Messaging.Fills;

namespace Ecom.Messaging.Catalogue;

/// <summary>Keeps a service's copy of the catalogue, which it writes with <see cref="ProductTable"/>.</summary>
/// <remarks>
/// A migration that adds a fact lowers the stored versions by one and requests the fill "catalogue". Every product then
/// arrives once more, and replaces its row.
/// </remarks>
public abstract class CatalogueWriter : IFill
{
    private readonly MessageBatcher<ProductChanged> _batches;

    protected CatalogueWriter() =>
        _batches = UpsertBatches.Create<ProductChanged>(product => product.ProductId, WriteAsync);

    /// <inheritdoc />
    public string Name => "catalogue";

    /// <summary>Writes a product together with others that arrive at the same time.</summary>
    public Task SaveAsync(ProductChanged product, CancellationToken cancellation) =>
        _batches.WriteAsync(product, cancellation);

    /// <inheritdoc />
    public IAsyncEnumerable<LogPage> ReadAsync(MessageLog log, string? cursor, CancellationToken cancellation) =>
        log.ReadProductsAsync(cursor, cancellation);

    /// <inheritdoc />
    public Task FillAsync(object[] messages, CancellationToken cancellation) =>
        Task.WhenAll(messages.Cast<ProductChanged>().Select(product => SaveAsync(product, cancellation)));

    /// <summary>Writes distinct products, whose versions may be outdated or repeated.</summary>
    protected abstract Task WriteAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation);
}

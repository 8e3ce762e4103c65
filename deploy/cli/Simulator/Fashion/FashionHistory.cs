namespace Ecom.Cli.Simulator.Fashion;

/// <summary>What the fashion shop sends, and the truth behind it.</summary>
public sealed record FashionHistory
{
    /// <summary>The catalogue and its later changes of price and stock, in chronological order.</summary>
    public required IReadOnlyList<ProductUpdate> ProductUpdates { get; init; }

    /// <summary>The events, in chronological order.</summary>
    public required IReadOnlyList<ShopEvent> Events { get; init; }

    /// <summary>The start of the live days, or the end of the history if there are none.</summary>
    public required DateTimeOffset LiveFrom { get; init; }

    /// <summary>The active customers and the products in season and in stock, for further simulation.</summary>
    public required ImportedShop Shop { get; init; }

    /// <summary>The ground truth.</summary>
    public required FashionTruth Truth { get; init; }
}

/// <summary>A version of a product.</summary>
/// <param name="At">When it was reported.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Price">The price, after markdowns.</param>
/// <param name="Stock">The units in both warehouses, or null for a bundle.</param>
/// <param name="Json">The object for <c>PUT /v1/products/bulk</c>, UTF-8.</param>
public sealed record ProductUpdate(
    DateTimeOffset At, string ProductId, decimal Price, int? Stock, ReadOnlyMemory<byte> Json);

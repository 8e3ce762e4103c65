namespace Ecom.Console.Products;

/// <summary>A product of the catalogue. The price is in minor units of its currency.</summary>
public sealed record Product(
    string ProductId,
    string Name,
    string? Brand,
    string? Category,
    long? Price,
    string? Currency,
    int? Stock,
    bool Active);

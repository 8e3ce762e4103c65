namespace Ecom.Import.Products;

/// <summary>A product that occurs in the imported orders. Its popularity is the number of its sales.</summary>
public sealed record SoldProduct(
    string ProductId, string Name, string? Brand, string? Category, decimal Price, double Popularity);

namespace Ecom.Import.Products;

/// <summary>How well the orders of an import match the catalogue.</summary>
/// <param name="SoldLines">The number of sold order lines.</param>
/// <param name="MatchedLines">The number of those lines whose product is in the catalogue.</param>
/// <param name="Unknown">The ids of up to five best-selling products that are not in the catalogue.</param>
public sealed record CatalogueMatch(int SoldLines, int MatchedLines, IReadOnlyList<string> Unknown);

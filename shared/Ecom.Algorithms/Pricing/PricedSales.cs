namespace Ecom.Algorithms.Pricing;

/// <summary>One product's daily units and prices, oldest first.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Category">Its category; null if unknown.</param>
/// <param name="Units">Units of each day.</param>
/// <param name="Prices">Price of the same days over the usual one.</param>
/// <param name="Promoted">Whether that was the price of a promotion.</param>
internal sealed record PricedSales(
    string ProductId, string? Category, float[] Units, float[] Prices, bool[] Promoted);

namespace Ecom.Simulator;

/// <summary>A product, its sales, and how demand really follows its price.</summary>
/// <param name="Product">The product with its list price of the last day.</param>
/// <param name="Elasticity">By how many percent demand changes when the price rises by one percent.</param>
/// <param name="ListPrices">List price of each day over that of the last one; promotions are not in it.</param>
/// <param name="Units">Units sold on each day.</param>
public sealed record PricedProduct(ShopProduct Product, double Elasticity, double[] ListPrices, double[] Units);

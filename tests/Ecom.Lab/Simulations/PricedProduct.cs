using Ecom.Cli.Simulator;

namespace Ecom.Lab.Simulations;

/// <summary>A product with its sales and its true price elasticity.</summary>
/// <param name="Product">The product with its list price of the last day.</param>
/// <param name="Elasticity">By how many percent demand changes when the price rises by one percent.</param>
/// <param name="ListPrices">Each day's list price relative to the last day's, excluding promotions.</param>
/// <param name="Units">Units sold on each day.</param>
public sealed record PricedProduct(ShopProduct Product, double Elasticity, double[] ListPrices, double[] Units);

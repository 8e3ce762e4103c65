namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>The response of a product's demand to its price.</summary>
/// <param name="Elasticity">
/// By how many percent demand changes when the price rises by one percent: −2 sells 2 % less.
/// </param>
/// <param name="Deviation">Standard deviation of the estimate.</param>
/// <param name="OwnShare">
/// The share of the estimate, in [0, 1], that is based on the product's own sales. The rest comes from its category and
/// the shop.
/// </param>
public sealed record PriceResponse(double Elasticity, double Deviation, double OwnShare)
{
    // Of two prices that are further apart, one is a placeholder or has a misplaced decimal point.
    private const double MaxRatio = 25;

    /// <summary>
    /// The demand multiplier of advertising, relative to the same price without a promotion. Default 1.
    /// </summary>
    public double Advertising { get; init; } = 1;

    internal bool IsReliable { get; init; } = true;

    /// <summary>Returns the demand at another list price relative to that at the usual one.</summary>
    /// <param name="ratio">The other price over the usual one, greater than 0.</param>
    public double FactorAt(double ratio) => ratio is > MaxRatio or < 1 / MaxRatio ? 1 : Math.Pow(ratio, Elasticity);

    /// <summary>Returns the demand at another price relative to that at the usual list price.</summary>
    /// <param name="ratio">The other price over the usual one, greater than 0.</param>
    /// <param name="isPromoted">Whether it is the price of a promotion, which is advertised.</param>
    public double FactorAt(double ratio, bool isPromoted) => FactorAt(ratio) * (isPromoted ? Advertising : 1);
}

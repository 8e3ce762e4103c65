namespace Ecom.Algorithms.Forecasting;

/// <summary>What is known of a product's demand: three series of the same days, oldest first.</summary>
/// <param name="Units">Units of the product.</param>
/// <param name="Orders">Orders of the product.</param>
/// <param name="Shop">Order lines of the whole shop.</param>
public sealed record DemandHistory(double[] Units, double[] Orders, double[] Shop)
{
    /// <summary>What the product is like.</summary>
    public ProductKind Kind { get; init; } = ProductKind.Unknown;

    /// <summary>The same without what prices did to the product's units and orders.</summary>
    /// <param name="factors">What the price of each day multiplied demand by; above 0.</param>
    public DemandHistory Without(double[] factors)
    {
        double[] Divided(double[] values) => [.. values.Zip(factors, (value, factor) => value / factor)];
        return this with { Units = Divided(Units), Orders = Divided(Orders) };
    }
}

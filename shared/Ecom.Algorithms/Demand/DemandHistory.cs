namespace Ecom.Algorithms.Demand;

/// <summary>A product's demand as three aligned daily series, oldest first.</summary>
/// <param name="Units">Units of the product.</param>
/// <param name="Orders">Orders of the product.</param>
/// <param name="Shop">Order lines of the whole shop.</param>
public sealed record DemandHistory(double[] Units, double[] Orders, double[] Shop)
{
    /// <summary>The product's category and price.</summary>
    public ProductKind Kind { get; init; } = ProductKind.Unknown;

    /// <summary>How it was offered on the same days; empty if that is not known.</summary>
    public OfferDay[] Offers { get; init; } = [];

    /// <summary>The demand multipliers that were divided out of the same days; empty if there were none.</summary>
    public double[] Factors { get; init; } = [];

    /// <summary>Returns the multiplier that was divided out of a day.</summary>
    public double FactorOn(int day) => Factors.Length == 0 ? 1 : Factors[day];

    /// <summary>Returns the history with known effects removed from the units and orders.</summary>
    /// <param name="factors">Each day's demand multiplier, above 0.</param>
    public DemandHistory Without(double[] factors)
    {
        double[] Divided(double[] values) => [.. values.Zip(factors, (value, factor) => value / factor)];
        return this with
        {
            Units = Divided(Units),
            Orders = Divided(Orders),
            Factors = [.. factors.Select((factor, day) => factor * FactorOn(day))],
        };
    }

    public DemandHistory TakeLast(int days)
    {
        T[] Last<T>(T[] values) => values.Length > days ? values[^days..] : values;
        return new(Last(Units), Last(Orders), Last(Shop))
        {
            Kind = Kind,
            Offers = Last(Offers),
            Factors = Last(Factors),
        };
    }

    /// <summary>Removes the days whose demand is unknown, as <see cref="StockedDays"/> does.</summary>
    internal DemandHistory WithoutDays(bool[] missing)
    {
        var (units, days) = StockedDays.Filter(Units, missing);
        T[] Kept<T>(T[] values) => values.Length == 0 ? values : Array.ConvertAll(days, day => values[day]);
        return new(units, StockedDays.Filter(Orders, missing).Units, StockedDays.Filter(Shop, missing).Units)
        {
            Kind = Kind,
            Offers = Kept(Offers),
            Factors = Kept(Factors),
        };
    }
}

/// <summary>The attributes used to find similar products.</summary>
/// <param name="Category">Its category; null if unknown.</param>
/// <param name="Price">Its list price, in the unit of all others; null if unknown.</param>
public sealed record ProductKind(string? Category, double? Price)
{
    /// <summary>Nothing is known of the product.</summary>
    public static ProductKind Unknown { get; } = new(null, null);
}

/// <summary>How a product was offered on one day.</summary>
/// <param name="Day">The day; each is later than the one before.</param>
/// <param name="ListPrice">In the unit of all other prices; 0 if unknown.</param>
/// <param name="Discount">Share of the list price that a promotion took off; 0 without one.</param>
/// <param name="IsEvent">Whether it was a holiday or the day of another event.</param>
public readonly record struct OfferDay(DateOnly Day, float ListPrice, float Discount, bool IsEvent)
{
    /// <summary>Whether the stock ran out, so that demand was higher than sales.</summary>
    public bool SoldOut { get; init; }
}

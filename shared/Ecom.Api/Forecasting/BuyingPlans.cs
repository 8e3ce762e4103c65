namespace Ecom.Api.Forecasting;

/// <summary>The purchases of the current month and the eleven after it.</summary>
/// <param name="Currency">The base currency, in whose minor units all amounts are.</param>
/// <param name="Total">The figures of all twelve months.</param>
/// <param name="Months">The figures of each month.</param>
/// <param name="Suppliers">The figures of each supplier, highest value first.</param>
/// <param name="ProductsWithoutCost">The number of products to buy that are missing from the values.</param>
/// <param name="ProductsWithoutStock">The number of products that are left out because their stock is unknown.</param>
public sealed record BuyingPlan(
    string Currency,
    BuyingFigures Total,
    IReadOnlyList<BuyingFigures> Months,
    IReadOnlyList<SupplierBuyingPlan> Suppliers,
    int ProductsWithoutCost,
    int ProductsWithoutStock)
{
    public const int MonthCount = 12;
}

/// <summary>The purchases from one supplier, or of the products without one.</summary>
public sealed record SupplierBuyingPlan(
    string? Supplier, string? Name, BuyingFigures Total, IReadOnlyList<BuyingFigures> Months);

/// <summary>The purchases of one product from one supplier.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Name">The product name, or null if the product is not in the catalogue.</param>
/// <param name="Supplier">The supplier ID, if known.</param>
/// <param name="Stock">The units on hand, or null if they are unknown.</param>
/// <param name="UnitCost">The current cost of a unit in minor units of the base currency, or null if unknown.</param>
/// <param name="OrderOn">The day on which the period's first planned order is due.</param>
/// <param name="LastDayToOrder">
/// The last day on which that order arrives before the stock runs out. It leaves no safety stock, and can be past.
/// </param>
/// <param name="Total">The figures of the period.</param>
public sealed record ProductBuyingPlan(
    string ProductId,
    string? Name,
    string? Supplier,
    int? Stock,
    long? UnitCost,
    DateOnly? OrderOn,
    DateOnly? LastDayToOrder,
    BuyingFigures Total);

/// <summary>Purchases and sales of a period. Amounts are in minor units of the base currency.</summary>
public sealed record BuyingFigures
{
    /// <summary>The month, such as 2030-03, or null for all twelve.</summary>
    public string? Month { get; init; }

    /// <summary>The planned and the ordered units.</summary>
    public long Units => PlannedUnits + OrderedUnits;

    /// <summary>The cost of the planned and the ordered units, where it is known.</summary>
    public long Value => Add(PlannedValue, OrderedValue);

    /// <summary>The units that are yet to be ordered.</summary>
    public long PlannedUnits { get; set; }

    /// <summary>Their cost at today's prices and exchange rates.</summary>
    public long PlannedValue { get; set; }

    /// <summary>The units on purchase orders, except cancelled ones.</summary>
    public long OrderedUnits { get; set; }

    /// <summary>Their cost as ordered.</summary>
    public long OrderedValue { get; set; }

    /// <summary>The planned and ordered units whose cost is unknown.</summary>
    public long UnitsWithoutCost { get; set; }

    /// <summary>The expected sales in units, including those that the current month has had.</summary>
    public double ForecastUnits { get; set; }

    /// <summary>The expected sales less the units of them that come back and can be sold again.</summary>
    public double NetForecastUnits { get; set; }

    /// <summary>The units on purchase orders a year earlier, or null before the first order.</summary>
    public long? LastYearOrderedUnits { get; set; }

    /// <summary>Their cost as ordered.</summary>
    public long? LastYearOrderedValue { get; set; }

    /// <summary>The units sold a year earlier, or null if the history lacks a part of that period.</summary>
    public long? LastYearSoldUnits { get; set; }

    /// <summary>What buying those units would cost today, where the cost is known.</summary>
    public long? LastYearSoldCost { get; set; }

    /// <summary>Adds up figures. Last year's sales are null if any are, and its purchases if all are.</summary>
    public static BuyingFigures Sum(IEnumerable<BuyingFigures> parts, string? month = null)
    {
        var sum = new BuyingFigures { Month = month };
        var lacksSales = false;
        foreach (var part in parts)
        {
            sum.PlannedUnits += part.PlannedUnits;
            sum.PlannedValue = Add(sum.PlannedValue, part.PlannedValue);
            sum.OrderedUnits += part.OrderedUnits;
            sum.OrderedValue = Add(sum.OrderedValue, part.OrderedValue);
            sum.UnitsWithoutCost += part.UnitsWithoutCost;
            sum.ForecastUnits += part.ForecastUnits;
            sum.NetForecastUnits += part.NetForecastUnits;
            sum.LastYearOrderedUnits = Add(sum.LastYearOrderedUnits, part.LastYearOrderedUnits);
            sum.LastYearOrderedValue = Add(sum.LastYearOrderedValue, part.LastYearOrderedValue);
            sum.LastYearSoldUnits = Add(sum.LastYearSoldUnits, part.LastYearSoldUnits);
            sum.LastYearSoldCost = Add(sum.LastYearSoldCost, part.LastYearSoldCost);
            lacksSales |= part.LastYearSoldUnits is null;
        }

        if (lacksSales)
        {
            (sum.LastYearSoldUnits, sum.LastYearSoldCost) = (null, null);
        }

        sum.ForecastUnits = Math.Round(sum.ForecastUnits, 1);
        sum.NetForecastUnits = Math.Round(sum.NetForecastUnits, 1);
        return sum;
    }

    private static long Add(long one, long other) => long.CreateSaturating((Int128)one + other);

    private static long? Add(long? one, long? other) => other is { } known ? Add(one ?? 0, known) : one;
}

using System.Globalization;

namespace Ecom.Console.Stock;

/// <summary>Twelve months of purchases. Amounts here and below are in minor units of the shop's currency.</summary>
public sealed record BuyingPlan(
    BuyingFigures Total,
    IReadOnlyList<BuyingFigures> Months,
    IReadOnlyList<SupplierBuyingPlan> Suppliers,
    int ProductsWithoutCost,
    int ProductsWithoutStock);

/// <summary>The purchases from one supplier.</summary>
public sealed record SupplierBuyingPlan(string? Supplier, BuyingFigures Total, IReadOnlyList<BuyingFigures> Months);

/// <summary>The purchases of one product.</summary>
public sealed record ProductBuyingPlan(
    string ProductId,
    string? Name,
    string? Supplier,
    int? Stock,
    DateOnly? OrderOn,
    DateOnly? LastDayToOrder,
    BuyingFigures Total);

/// <summary>The purchases and sales of a month, or of all twelve.</summary>
public sealed record BuyingFigures(
    string? Month,
    long Units,
    long Value,
    long PlannedUnits,
    long PlannedValue,
    long OrderedUnits,
    long OrderedValue,
    long UnitsWithoutCost,
    double ForecastUnits,
    double NetForecastUnits,
    long? LastYearOrderedUnits,
    long? LastYearOrderedValue,
    long? LastYearSoldUnits,
    long? LastYearSoldCost)
{
    public string Title => Month is null
        ? "Total"
        : DateOnly.ParseExact(Month, "yyyy-MM").ToString("MMM yyyy", CultureInfo.InvariantCulture);
}

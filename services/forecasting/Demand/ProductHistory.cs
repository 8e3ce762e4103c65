using Ecom.Algorithms.Forecasting;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Suppliers;

namespace Ecom.Forecasting.Demand;

/// <summary>The data that a product's forecast is based on.</summary>
/// <param name="Sales">The stored sales.</param>
/// <param name="Series">The sales as a daily series.</param>
/// <param name="Prices">The current and past prices.</param>
/// <param name="Supply">The supply terms, or null if none were entered.</param>
/// <param name="Corrections">The manual corrections for coming days.</param>
internal sealed record ProductHistory(
    ProductSales Sales,
    DemandSeries Series,
    ProductPrices Prices,
    ProductSupply? Supply,
    IEnumerable<Correction> Corrections)
{
    /// <summary>The method that a planner has pinned; null if back-tests select it.</summary>
    public string? Method { get; init; }

    /// <summary>The sales so far on the current day, or null if there are none or they were not read.</summary>
    public SalesSoFar? Today { get; init; }

    /// <summary>Whether its only recent sales are on the current day.</summary>
    public bool SoldOnlyToday { get; init; }

    /// <summary>Returns the correction factor for a coming day, which is 1 if there is no correction.</summary>
    public double CorrectionOn(DateOnly day) =>
        Corrections.FirstOrDefault(one => one.FirstDay <= day && day <= one.LastDay)?.Factor ?? 1;
}

using Ecom.Algorithms.Forecasting;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>What is known of one product.</summary>
/// <param name="Sales">What it sold, as it is stored.</param>
/// <param name="Series">The same, day by day.</param>
/// <param name="Prices">What it costs, and did.</param>
/// <param name="Supply">How it is bought; null if that was not entered.</param>
/// <param name="Corrections">What people said of coming days.</param>
internal sealed record ProductHistory(
    ProductSales Sales,
    DemandSeries Series,
    ProductPrices Prices,
    ProductSupply? Supply,
    IEnumerable<Correction> Corrections)
{
    /// <summary>The method that a planner has fixed; null if back-tests choose.</summary>
    public string? Method { get; init; }

    /// <summary>What it has sold on the day that is not over; null if nothing, or if that was not read.</summary>
    public SalesSoFar? Today { get; init; }

    /// <summary>Whether it would have no forecast without the day that is not over.</summary>
    public bool SoldOnlyToday { get; init; }

    /// <summary>Demand of a coming day against what is forecast of it.</summary>
    public double CorrectionOn(DateOnly day) =>
        Corrections.FirstOrDefault(one => one.FirstDay <= day && day <= one.LastDay)?.Factor ?? 1;
}

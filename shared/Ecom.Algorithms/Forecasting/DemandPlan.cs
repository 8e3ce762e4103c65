using Ecom.Algorithms.Inventory;

namespace Ecom.Algorithms.Forecasting;

/// <summary>What a product is expected to sell, and when to order how much.</summary>
/// <param name="Selected">The forecast, with the back-tests of all methods.</param>
/// <param name="Stock">Levels at which to order, and up to which.</param>
/// <param name="FourWeeks">Demand of the next four weeks together, or of the horizon if that is shorter.</param>
public sealed record DemandPlan(SelectedForecast Selected, StockPolicy Stock, TotalForecast FourWeeks)
{
    /// <summary>Whether the sales of a day that is not over have raised it.</summary>
    public bool IsRaised { get; init; }
}

/// <summary>Expected demand of some days together, with the ends of its 80 % and 95 % intervals.</summary>
public sealed record TotalForecast(double Expected, double Low80, double High80, double Low95, double High95);

using Ecom.Algorithms.Inventory;

namespace Ecom.Algorithms.Forecasting;

/// <summary>A product's demand forecast and inventory policy.</summary>
/// <param name="Selected">The forecast, with the back-tests of all methods.</param>
/// <param name="Stock">The reorder point and the order-up-to level.</param>
/// <param name="FourWeeks">Demand of the next four weeks together, or of the horizon if that is shorter.</param>
public sealed record DemandPlan(SelectedForecast Selected, StockPolicy Stock, TotalForecast FourWeeks)
{
    /// <summary>Whether sales on the current, incomplete day raised the forecast.</summary>
    public bool IsRaised { get; init; }
}

/// <summary>The expected total demand over several days, with its 80% and 95% intervals.</summary>
public sealed record TotalForecast(double Expected, double Low80, double High80, double Low95, double High95);

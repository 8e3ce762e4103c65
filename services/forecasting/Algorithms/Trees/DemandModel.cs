using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Trees;

/// <summary>The uncertainty of a shop's forecasts, and the methods that are trained on all of its products.</summary>
/// <remarks>Immutable and thread-safe. Made by <see cref="DemandModelTrainer"/>.</remarks>
public sealed class DemandModel
{
    private readonly Func<DemandHistory, string, IForecaster?> _trained;

    /// <param name="trained">Returns a product's method, given its name.</param>
    /// <param name="sample">The products from which the uncertainty is learnt.</param>
    /// <param name="policy">The terms on which the safety stock is calibrated, or null to leave it.</param>
    internal DemandModel(
        Func<DemandHistory, string, IForecaster?> trained,
        IReadOnlyList<DemandHistory> sample, StockPolicyOptions? policy)
    {
        _trained = trained;
        var volatility = DemandVolatility.Learn(sample, new RecentRateMethod());
        Service = policy is null ? null : ServiceReplay.Calibrate(sample, new RecentRateMethod(), volatility, policy);
        Volatility = volatility with { Tails = volatility.Tails with { Safety = Service?.SafetyFactor ?? 1 } };
    }

    /// <summary>How far the levels of the shop's products move from their forecasts.</summary>
    public DemandVolatility Volatility { get; }

    /// <summary>The calibration of the safety stock, or null if the shop's past is too short.</summary>
    public Inventory.ServiceCalibration? Service { get; }

    /// <summary>Returns a method for a product, or null if it is not trained for such a product.</summary>
    /// <param name="product">The product.</param>
    /// <param name="method">The method's name. The first request for it trains it.</param>
    public IForecaster? GetForecaster(DemandHistory product, string method)
    {
        return product.Units.Length < DemandExample.MinSeriesLength ? null : _trained(product, method);
    }
}

using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Inventory;

namespace Ecom.Algorithms.Trees;

/// <summary>
/// A demand model trained on all products of a shop. It forecasts new products from similar launches, and other
/// products from their share of the shop's orders. Trees correct that only for a planner who asks for them.
/// </summary>
/// <remarks>Immutable and thread-safe. Made by <see cref="DemandModelTrainer"/>.</remarks>
public sealed class DemandModel
{
    private readonly NewProducts _newProducts;
    private readonly Func<DemandHistory, string?, IForecaster?> _established;

    /// <param name="newProducts">The launch curves of new products.</param>
    /// <param name="established">Returns the method for any other product, given the name of a fixed one.</param>
    /// <param name="sample">The products from which the uncertainty is learnt.</param>
    /// <param name="policy">The terms on which the safety stock is calibrated, or null to leave it.</param>
    internal DemandModel(
        NewProducts newProducts,
        Func<DemandHistory, string?, IForecaster?> established,
        IReadOnlyList<DemandHistory> sample,
        StockPolicyOptions? policy)
    {
        IForecaster GetMethod(DemandHistory product) => established(product, null) ?? DemandPlanner.Mean;

        (_newProducts, _established) = (newProducts, established);
        var volatility = DemandVolatility.Learn(sample, GetMethod);
        Service = policy is null ? null : ServiceReplay.Calibrate(sample, GetMethod, volatility, policy);
        Volatility = volatility with { Tails = volatility.Tails with { Safety = Service?.SafetyFactor ?? 1 } };
    }

    /// <summary>How far the levels of the shop's products move from their forecasts.</summary>
    public DemandVolatility Volatility { get; }

    /// <summary>The calibration of the safety stock, or null if the shop's past is too short.</summary>
    public ServiceCalibration? Service { get; }

    /// <summary>Returns the forecaster for a product; null if none was trained for such a product.</summary>
    /// <param name="product">The product.</param>
    /// <param name="method">The fixed method, if any. The first request for the trees trains them.</param>
    public IForecaster? GetForecaster(DemandHistory product, string? method = null)
    {
        ArgumentNullException.ThrowIfNull(product);
        return product.Units.Length < DemandExample.MinSeriesLength
            ? _newProducts.GetForecaster(product.Kind)
            : _established(product, method);
    }
}

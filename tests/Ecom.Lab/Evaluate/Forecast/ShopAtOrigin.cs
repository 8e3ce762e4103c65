using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Inventory;
using Ecom.Algorithms.Pricing;
using Ecom.Algorithms.Trees;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// The models that the forecasting service would have trained for a shop on a given day, and their forecasts.
/// </summary>
internal sealed class ShopAtOrigin
{
    /// <summary>Days ahead.</summary>
    public const int Horizon = 28;

    private readonly DemandPlanner _config = new(Horizon, origins: 56);
    private readonly PriceResponses _responses;
    private readonly DemandModel _model;

    /// <param name="products">Every product that has sold.</param>
    /// <param name="cancellation">Stops learning.</param>
    public ShopAtOrigin(IReadOnlyList<ObservedDemand> products, CancellationToken cancellation)
    {
        var prices = new PriceResponseTrainer();
        foreach (var one in products)
        {
            prices.Add(one.Id, one.Category, one.Units, one.Prices, [.. one.Prices.Select(price => price < 1)]);
        }

        _responses = prices.Fit();
        var learning = new DemandModelTrainer();
        foreach (var one in products)
        {
            learning.Add(AtListPrice(one));
        }

        _model = learning.Fit(_config.BacktestDays, cancellation);
    }

    /// <summary>Returns a product's demand history with promotion effects removed.</summary>
    public DemandHistory AtListPrice(ObservedDemand product)
    {
        var sold = new DemandHistory(product.Units, product.Orders, product.Shop)
        {
            Kind = new ProductKind(product.Category, Price: null),
            Offers = product.Offers,
        };
        return GetFactors(product, product.Prices) is { } factors ? sold.Without(factors) : sold;
    }

    /// <summary>Forecasts a product with its planned promotions. Thread-safe.</summary>
    public DemandPlan Plan(ObservedDemand product, StockPolicyOptions policy)
    {
        var usual = AtListPrice(product);
        return _config.Plan(usual, _model.GetForecaster(usual), policy, GetFactors(product, product.Planned));
    }

    private double[]? GetFactors(ObservedDemand product, double[] prices) =>
        _responses.Find(product.Id, product.Category) is { } response
            ? [.. prices.Select(price => response.FactorAt(price, price < 1))]
            : null;
}

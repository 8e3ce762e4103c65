using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Advice;

/// <summary>Creates the API records of a product's prices.</summary>
internal static class PriceResponses
{
    private const double Z95 = 1.96;

    /// <returns>Null if prices changed too rarely for an estimate.</returns>
    public static ElasticityEstimate? GetElasticity(ProductForecast? forecast) =>
        forecast is { Elasticity: { } elasticity, ElasticityDeviation: { } deviation, ElasticityOwnShare: { } own }
            ? new ElasticityEstimate(elasticity, elasticity - (Z95 * deviation), elasticity + (Z95 * deviation), own)
            : null;

    /// <summary>Returns the stated changes and those that orders show, oldest first.</summary>
    public static IEnumerable<ListPriceDay> GetListPrices(ProductPrices product, DateOnly? firstSale)
    {
        var stated = product.Changes.Select(change =>
            new ListPriceDay(change.Day, change.Price, change.Cost, change.IsEntered ? "sheet" : "catalogue"));
        var observed =
            from period in product.Observed
            let after = period.Until < DateOnly.MaxValue ? period.Until.AddDays(1) : period.From
            from day in new[] { firstSale ?? period.From, period.From, after }
            let cost = product.Changes.LastOrDefault(change => change.Day <= day)?.Cost
            select new ListPriceDay(day, product.GetPeriod(day).List, cost, "orders");
        ListPriceDay[] all = [.. stated.Concat(observed).OrderBy(one => one.From)];
        return all.Where((one, at) => at == 0 || one.Source != "orders" || one.Price != all[at - 1].Price);
    }
}

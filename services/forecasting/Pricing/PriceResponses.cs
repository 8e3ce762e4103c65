using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Pricing;

/// <summary>The price elasticity: the percentage change in demand for a price increase of one percent.</summary>
/// <param name="Expected">The estimate: at -2, a price that is 1% higher sells 2% less.</param>
/// <param name="Low95">The lower bound of the 95% interval.</param>
/// <param name="High95">The upper bound of the 95% interval.</param>
/// <param name="OwnShare">
/// The share of the estimate, from 0 to 1, that is based on the product's own sales rather than those of its category
/// and the shop.
/// </param>
internal sealed record ElasticityEstimate(double Expected, double Low95, double High95, double OwnShare)
{
    private const double Z95 = 1.96;

    /// <returns>Null if prices changed too rarely for an estimate.</returns>
    public static ElasticityEstimate? From(ProductForecast? forecast) =>
        forecast is { Elasticity: { } elasticity, ElasticityDeviation: { } deviation, ElasticityOwnShare: { } own }
            ? new ElasticityEstimate(elasticity, elasticity - (Z95 * deviation), elasticity + (Z95 * deviation), own)
            : null;
}

/// <summary>A product's current, past and planned prices. Amounts are in minor units of the base currency.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="Name">The product's name.</param>
/// <param name="Price">The current list price, in minor units of the base currency.</param>
/// <param name="Cost">The cost of one unit, in minor units of the base currency.</param>
/// <param name="ExpectedPrice">
/// The price that customers are expected to pay, in minor units of the base currency.
/// </param>
/// <param name="Elasticity">
/// The price elasticity of demand. Null if prices have changed too rarely to estimate it.
/// </param>
/// <param name="ListPrices">The past changes of list price and cost.</param>
/// <param name="Planned">The planned list prices.</param>
/// <param name="Paid">The sales and the mean price of each day.</param>
/// <param name="NetPrice">The current list price without tax, in minor units of the base currency.</param>
internal sealed record PricesResponse(
    string ProductId,
    string? Name,
    long? Price,
    long? Cost,
    long? ExpectedPrice,
    ElasticityEstimate? Elasticity,
    IReadOnlyList<ListPriceDay> ListPrices,
    IReadOnlyList<PlannedPrice> Planned,
    IReadOnlyList<PaidDay> Paid,
    long? NetPrice);

/// <summary>The list price and cost from a given day, in minor units of the base currency.</summary>
/// <param name="From">The first day on which these values apply.</param>
/// <param name="Price">The list price, in minor units of the base currency.</param>
/// <param name="Cost">The cost of one unit, in minor units of the base currency.</param>
/// <param name="Source">Where the price comes from: catalogue, sheet or orders.</param>
internal sealed record ListPriceDay(DateOnly From, long? Price, long? Cost, string Source)
{
    /// <summary>Returns the stated changes and those that orders show, oldest first.</summary>
    public static IEnumerable<ListPriceDay> List(ProductPrices product, DateOnly? firstSale)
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

/// <summary>The units sold on a day and the mean price paid, in minor units of the base currency.</summary>
/// <param name="Day">The day, in the shop's time zone.</param>
/// <param name="Units">The number of units sold.</param>
/// <param name="Price">The mean price paid, in minor units of the base currency.</param>
internal sealed record PaidDay(DateOnly Day, long Units, double Price);

/// <summary>The current plan and the changed plan, over the same days.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="FirstDay">The first day of the comparison.</param>
/// <param name="LastDay">The last day of the comparison.</param>
/// <param name="Today">The outcome of the current plan.</param>
/// <param name="Changed">The outcome of the changed plan.</param>
/// <param name="Elasticity">
/// The price elasticity of demand. Null if prices have changed too rarely to estimate it.
/// </param>
internal sealed record WhatIfResponse(
    string ProductId,
    DateOnly FirstDay,
    DateOnly LastDay,
    PlanOutcome Today,
    PlanOutcome Changed,
    ElasticityEstimate? Elasticity);

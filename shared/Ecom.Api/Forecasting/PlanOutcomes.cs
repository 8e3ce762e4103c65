namespace Ecom.Api.Forecasting;

/// <summary>The current plan and the changed plan, over the same days.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="FirstDay">The first day of the comparison.</param>
/// <param name="LastDay">The last day of the comparison.</param>
/// <param name="Today">The outcome of the current plan.</param>
/// <param name="Changed">The outcome of the changed plan.</param>
/// <param name="Elasticity">
/// The price elasticity of demand. Null if prices have changed too rarely to estimate it.
/// </param>
public sealed record WhatIfResponse(
    string ProductId,
    DateOnly FirstDay,
    DateOnly LastDay,
    PlanOutcome Today,
    PlanOutcome Changed,
    ElasticityEstimate? Elasticity);

/// <summary>The outcome of a plan over the compared days. Amounts are in minor units of the base currency.</summary>
/// <param name="Units">Expected demand, lost units included.</param>
/// <param name="UnitsLow80">Lower end of the 80 % interval.</param>
/// <param name="UnitsHigh80">Upper end of the 80 % interval.</param>
/// <param name="UnitsLow95">Lower end of the 95 % interval.</param>
/// <param name="UnitsHigh95">Upper end of the 95 % interval.</param>
/// <param name="UnitsLost">
/// The demand during the lead time that stock and open orders do not cover, or null if the stock is unknown.
/// </param>
/// <param name="Revenue">The revenue from the units that are not lost, or null if the price is unknown.</param>
/// <param name="RevenueLow80">Lower end of the 80 % interval.</param>
/// <param name="RevenueHigh80">Upper end of the 80 % interval.</param>
/// <param name="RevenueLow95">Lower end of the 95 % interval.</param>
/// <param name="RevenueHigh95">Upper end of the 95 % interval.</param>
/// <param name="Margin">The net revenue minus the cost of those units, or null if either is unknown.</param>
/// <param name="MarginLow80">Lower end of the 80 % interval.</param>
/// <param name="MarginHigh80">Upper end of the 80 % interval.</param>
/// <param name="MarginLow95">Lower end of the 95 % interval.</param>
/// <param name="MarginHigh95">Upper end of the 95 % interval.</param>
/// <param name="ReorderPoint">The stock level at which an order is due.</param>
/// <param name="Order">Units to order now; null if the stock is unknown.</param>
public sealed record PlanOutcome(
    double Units,
    double UnitsLow80,
    double UnitsHigh80,
    double UnitsLow95,
    double UnitsHigh95,
    double? UnitsLost,
    long? Revenue,
    long? RevenueLow80,
    long? RevenueHigh80,
    long? RevenueLow95,
    long? RevenueHigh95,
    long? Margin,
    long? MarginLow80,
    long? MarginHigh80,
    long? MarginLow95,
    long? MarginHigh95,
    double ReorderPoint,
    int? Order)
{
    /// <summary>The revenue without tax, in minor units.</summary>
    public long? NetRevenue { get; init; }
}

/// <summary>The expected sales on a promotion's days, with and without it.</summary>
/// <param name="Products">The number of its products that have a forecast and a list price.</param>
/// <param name="ProductsOfUnknownEffect">
/// The number of those whose price changed too rarely for an estimate. Their demand is left unchanged.
/// </param>
/// <param name="Days">The number of its days within the coming year. Other days are not included.</param>
/// <param name="Regular">The sales at list prices.</param>
/// <param name="Promoted">The sales with the promotion.</param>
public sealed record PromotionEffect(
    int Products, int ProductsOfUnknownEffect, int Days, PromotionSales Regular, PromotionSales Promoted)
{
    /// <summary>A warning if the promotion names a bundle, which the estimate leaves out.</summary>
    public string? Warning { get; init; }
}

/// <summary>The expected sales if there is enough stock.</summary>
/// <param name="Units">The number of units.</param>
/// <param name="Revenue">The revenue, in minor units of the base currency.</param>
/// <param name="Margin">The margin, in minor units of the base currency. It is null if any cost is unknown.</param>
/// <param name="NetRevenue">The revenue without tax, in minor units.</param>
public sealed record PromotionSales(double Units, long Revenue, long? Margin, long NetRevenue);

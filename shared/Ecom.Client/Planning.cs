namespace Ecom.Client;

/// <summary>
/// A temporary discount on specific products, on a category or, if neither is set, on the whole shop.
/// </summary>
/// <param name="Discount">Share of the list price that is taken off: 0.2 is 20 %.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">The last day, inclusive.</param>
public sealed record PlannedPromotion(double Discount, DateOnly FirstDay, DateOnly LastDay)
{
    /// <summary>The display name; null uses the id.</summary>
    public string? Name { get; init; }

    /// <summary>The category that the promotion applies to, including its subcategories.</summary>
    public string? Category { get; init; }

    /// <summary>The products that the promotion applies to.</summary>
    public IReadOnlyList<string>? Products { get; init; }
}

/// <summary>The changes to evaluate in a what-if request. All are optional.</summary>
public sealed record PlanChange
{
    /// <summary>The list price from tomorrow, in minor units of the base currency.</summary>
    public long? Price { get; init; }

    /// <summary>The promotion's discount, as a fraction of the price.</summary>
    public double? Discount { get; init; }

    /// <summary>First day of the promotion; null is tomorrow.</summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>Last day of the promotion; null is the last day of the forecast.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Units on hand.</summary>
    public int? Stock { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }
}

/// <summary>Today's plan and the changed one.</summary>
/// <param name="Today">The current plan.</param>
/// <param name="Changed">The plan after the change.</param>
public sealed record WhatIfAnswer(PlanOutcome Today, PlanOutcome Changed)
{
    /// <summary>The product.</summary>
    public string? ProductId { get; init; }

    /// <summary>First day that both plans cover.</summary>
    public DateOnly FirstDay { get; init; }

    /// <summary>The last day, inclusive.</summary>
    public DateOnly LastDay { get; init; }

    /// <summary>The price elasticity of demand; null if prices changed too rarely to estimate it.</summary>
    public PriceElasticity? Elasticity { get; init; }
}

/// <summary>By how many percent demand changes when the price rises by one percent.</summary>
/// <param name="Expected">The estimate: −2 means that sales fall by 2%.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
/// <param name="OwnShare">The share of the estimate that is based on the product's own sales.</param>
public sealed record PriceElasticity(double Expected, double Low95, double High95, double OwnShare);

/// <summary>
/// The expected outcome of a plan over the forecast horizon. Amounts are in minor units of the base currency.
/// </summary>
/// <param name="Units">Expected units.</param>
/// <param name="UnitsLow80">Lower end of the 80 % interval.</param>
/// <param name="UnitsHigh80">Upper end of the 80 % interval.</param>
/// <param name="Revenue">The expected revenue; null if the price is unknown.</param>
/// <param name="Margin">The net revenue minus the cost of the units; null if the cost is unknown.</param>
/// <param name="Order">Units to order now; null if the stock is unknown.</param>
public sealed record PlanOutcome(
    double Units, double UnitsLow80, double UnitsHigh80, long? Revenue, long? Margin, int? Order)
{
    /// <summary>The stock level at which an order is due.</summary>
    public double? ReorderPoint { get; init; }

    /// <summary>The revenue without tax, in minor units.</summary>
    public long? NetRevenue { get; init; }

    /// <summary>Lower end of the 95 % interval of the units.</summary>
    public double? UnitsLow95 { get; init; }

    /// <summary>Upper end of the 95 % interval of the units.</summary>
    public double? UnitsHigh95 { get; init; }

    /// <summary>
    /// The units of demand lost before an order can arrive, which revenue and margin exclude; null if the stock is
    /// unknown.
    /// </summary>
    public double? UnitsLost { get; init; }

    /// <summary>Lower end of the 80 % interval of the revenue.</summary>
    public long? RevenueLow80 { get; init; }

    /// <summary>Upper end of the 80 % interval of the revenue.</summary>
    public long? RevenueHigh80 { get; init; }

    /// <summary>Lower end of the 95 % interval of the revenue.</summary>
    public long? RevenueLow95 { get; init; }

    /// <summary>Upper end of the 95 % interval of the revenue.</summary>
    public long? RevenueHigh95 { get; init; }

    /// <summary>Lower end of the 80 % interval of the margin.</summary>
    public long? MarginLow80 { get; init; }

    /// <summary>Upper end of the 80 % interval of the margin.</summary>
    public long? MarginHigh80 { get; init; }

    /// <summary>Lower end of the 95 % interval of the margin.</summary>
    public long? MarginLow95 { get; init; }

    /// <summary>Upper end of the 95 % interval of the margin.</summary>
    public long? MarginHigh95 { get; init; }
}

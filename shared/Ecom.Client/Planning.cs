namespace Ecom.Client;

/// <summary>Lower prices for some days: of products, of a category, or without both of the whole shop.</summary>
/// <param name="Discount">Share of the list price that is taken off: 0.2 is 20 %.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">Last day, which still counts.</param>
public sealed record PlannedPromotion(double Discount, DateOnly FirstDay, DateOnly LastDay)
{
    /// <summary>For people; null is the id.</summary>
    public string? Name { get; init; }

    /// <summary>Covers the products in it and below it.</summary>
    public string? Category { get; init; }

    /// <summary>Covers these products.</summary>
    public IReadOnlyList<string>? Products { get; init; }
}

/// <summary>What may change in a question; all of it is optional.</summary>
public sealed record PlanChange
{
    /// <summary>List price from tomorrow on, minor units of the base currency.</summary>
    public long? Price { get; init; }

    /// <summary>Share that a promotion takes off the price.</summary>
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
/// <param name="Today">The plan as it stands.</param>
/// <param name="Changed">The plan after the change.</param>
public sealed record WhatIfAnswer(PlanOutcome Today, PlanOutcome Changed)
{
    /// <summary>The product.</summary>
    public string? ProductId { get; init; }

    /// <summary>First day that both plans cover.</summary>
    public DateOnly FirstDay { get; init; }

    /// <summary>Last day, which still counts.</summary>
    public DateOnly LastDay { get; init; }

    /// <summary>How demand follows price; null where prices changed too rarely to tell.</summary>
    public PriceElasticity? Elasticity { get; init; }
}

/// <summary>By how many percent demand changes when the price rises by one percent.</summary>
/// <param name="Expected">−2 sells 2 % less.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
/// <param name="OwnShare">Share of the estimate that rests on the product's own sales.</param>
public sealed record PriceElasticity(double Expected, double Low95, double High95, double OwnShare);

/// <summary>What a plan comes to over the days of the forecast. Amounts are minor units of the base currency.</summary>
/// <param name="Units">Expected units.</param>
/// <param name="UnitsLow80">Lower end of the 80 % interval.</param>
/// <param name="UnitsHigh80">Upper end of the 80 % interval.</param>
/// <param name="Revenue">Null if the price is unknown.</param>
/// <param name="Margin">Revenue less what the units cost the shop; null if that is unknown.</param>
/// <param name="Order">Units to order now; null if the stock is unknown.</param>
public sealed record PlanOutcome(
    double Units, double UnitsLow80, double UnitsHigh80, long? Revenue, long? Margin, int? Order)
{
    /// <summary>Stock at which an order is due.</summary>
    public double? ReorderPoint { get; init; }

    /// <summary>Lower end of the 95 % interval of the units.</summary>
    public double? UnitsLow95 { get; init; }

    /// <summary>Upper end of the 95 % interval of the units.</summary>
    public double? UnitsHigh95 { get; init; }

    /// <summary>Units that are lost before an order can come, which revenue and margin leave out; null if the
    /// stock is unknown.</summary>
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

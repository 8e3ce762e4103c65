namespace Ecom.Client;

/// <summary>What a product is expected to sell.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Method">How it was forecast.</param>
/// <param name="Origin">Last day of sales that it knows.</param>
/// <param name="Next28Days">Expected units of the next 28 days.</param>
/// <param name="ReorderPoint">Stock at which an order is due.</param>
/// <param name="OrderUpTo">Stock that an order should lead to.</param>
/// <param name="Days">Day by day.</param>
public sealed record ProductForecast(
    string ProductId,
    string Method,
    DateOnly Origin,
    double Next28Days,
    double ReorderPoint,
    double OrderUpTo,
    IReadOnlyList<ForecastDay> Days)
{
    /// <summary>The method that a planner has fixed; null if back-tests choose.</summary>
    public string? FixedMethod { get; init; }

    /// <summary>Units sold so far on the day after the origin; null unless they have raised the forecast.</summary>
    public int? UnitsToday { get; init; }
}

/// <summary>Expected units of one day, and the bounds of its intervals.</summary>
/// <param name="Day">The day.</param>
/// <param name="Expected">Expected units.</param>
/// <param name="Low80">Lower end of the 80 % interval.</param>
/// <param name="High80">Upper end of the 80 % interval.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
public sealed record ForecastDay(
    DateOnly Day, double Expected, double Low80, double High80, double Low95, double High95);

/// <summary>An order that is due.</summary>
/// <param name="ProposalId">To accept it by.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Name">Its name; null if the catalogue does not know it.</param>
/// <param name="Supplier">Who sells it to the shop; null if unknown.</param>
/// <param name="Quantity">Units to order.</param>
/// <param name="Stock">Units on hand.</param>
/// <param name="UnderWay">Units of earlier orders that have not come.</param>
/// <param name="State">open, accepted, dismissed or no_longer_due.</param>
public sealed record ReorderProposal(
    Guid ProposalId,
    string ProductId,
    string? Name,
    string? Supplier,
    int Quantity,
    int Stock,
    int UnderWay,
    string State)
{
    /// <summary>Why it is due, or no longer is, in words; null from a service that does not say.</summary>
    public string? Reason { get; init; }
}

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
public sealed record WhatIfAnswer(PlanOutcome Today, PlanOutcome Changed);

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

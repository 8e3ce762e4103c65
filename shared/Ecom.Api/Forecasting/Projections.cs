namespace Ecom.Api.Forecasting;

/// <summary>A product's expected stock from today.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="State">The stock health: out_of_stock, low, overstock, unsold, healthy or not_restocked.</param>
/// <param name="Stock">The units on hand.</param>
/// <param name="BackOrders">The units owed to customers.</param>
/// <param name="LeadTimeDays">The number of days from an order to its arrival.</param>
/// <param name="RunsOutOn">
/// The first day on which demand finds no stock, or null if it lasts over a year. Without stock, it is today or null.
/// </param>
/// <param name="OrderBy">
/// The last day on which an order arrives before that. It can be past, and is null if no order is needed or possible.
/// </param>
/// <param name="UnitsLost">The units of demand that are lost before an order of today could arrive.</param>
/// <param name="Deliveries">The open orders that count, the earliest first.</param>
/// <param name="PlannedOrders">The orders that Ecom expects to propose on the requested days.</param>
/// <param name="Days">The requested days.</param>
public sealed record ProjectedStock(
    string ProductId,
    string State,
    int Stock,
    int BackOrders,
    int LeadTimeDays,
    DateOnly? RunsOutOn,
    DateOnly? OrderBy,
    double UnitsLost,
    IReadOnlyList<OpenDelivery> Deliveries,
    IReadOnlyList<ProjectedOrder> PlannedOrders,
    IReadOnlyList<ProjectedDay> Days)
{
    /// <summary>
    /// False if it is not restocked, in a markdown or was bought once, or if the sale ends before an order arrives.
    /// </summary>
    public bool CanOrder { get; init; }

    /// <summary>The units at which an order is due today, allowing for returns and the supplier's calendar.</summary>
    public double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that such an order restores.</summary>
    public double OrderUpTo { get; init; }

    /// <summary>The demand of the requested days, in units.</summary>
    public double GrossDemand { get; init; }

    /// <summary>That demand less the units of it that come back and can be sold again.</summary>
    public double NetDemand { get; init; }

    /// <summary>The product's returns, or null if none are expected.</summary>
    public ProductReturns? Returns { get; init; }
}

/// <summary>An order that is due today or is expected to become due.</summary>
/// <param name="OrderOn">The day on which it is proposed.</param>
/// <param name="ArrivesOn">The day of its delivery.</param>
/// <param name="Quantity">The number of units.</param>
public sealed record ProjectedOrder(DateOnly OrderOn, DateOnly ArrivesOn, int Quantity);

/// <summary>The expected stock on one day.</summary>
/// <param name="Day">The day.</param>
/// <param name="Demand">The expected demand, in units.</param>
/// <param name="Arriving">The units that open orders deliver.</param>
/// <param name="Stock">The units at the end of the day without new orders. Back-orders make it negative.</param>
/// <param name="UnitsLost">The units of demand that are lost without new orders.</param>
/// <param name="PlannedStock">The units at the end of the day if all planned orders are placed.</param>
/// <param name="LastYearStock">The units 364 days earlier, or null if they are unknown.</param>
public sealed record ProjectedDay(
    DateOnly Day,
    double Demand,
    long Arriving,
    double Stock,
    double UnitsLost,
    double PlannedStock,
    int? LastYearStock)
{
    /// <summary>The resaleable units that customers send back, without new orders.</summary>
    public double Returning { get; init; }
}

/// <summary>The part of a purchase order that has not arrived.</summary>
/// <param name="OrderId">The ID of the purchase order.</param>
/// <param name="ExpectedOn">The agreed day of delivery.</param>
/// <param name="Units">The number of units.</param>
/// <param name="Late">Whether that day has passed. The units are then expected tomorrow.</param>
public sealed record OpenDelivery(Guid OrderId, DateOnly ExpectedOn, int Units, bool Late)
{
    public int GetDay(DateOnly today) => Late ? 1 : ExpectedOn.DayNumber - today.DayNumber;
}

/// <summary>What is known about a product's returns.</summary>
/// <param name="Rate">The share of sold units that is expected to come back, from 0 to 1.</param>
/// <param name="DelayDays">The mean number of days from a sale to its return.</param>
/// <param name="ResaleShare">The share of returned units that can be sold again, from 0 to 1.</param>
/// <param name="SoldUnits">The units sold in the last year. With few, the figures follow similar products.</param>
/// <param name="ReturnedUnits">The number of those units that have come back so far.</param>
/// <param name="AssumedUnits">The returned units that count as resaleable because their refund does not say.</param>
/// <param name="Warning">Explains refunds of more units than were sold; otherwise null.</param>
public sealed record ProductReturns(
    double Rate,
    double DelayDays,
    double ResaleShare,
    long SoldUnits,
    long ReturnedUnits,
    long AssumedUnits,
    string? Warning);

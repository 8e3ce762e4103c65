using System.Text.Json.Serialization;

namespace Ecom.Api.Forecasting;

/// <summary>A proposal to order stock, with the data that it is based on.</summary>
public sealed record ReorderProposal
{
    public required Guid ProposalId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>The product name, or null if the product is not in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>The supplier ID, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>The number of units to order.</summary>
    public required int Quantity { get; init; }

    /// <summary>
    /// The current unit cost, or the cost when ordered, in minor units of the base currency. It is null if unknown.
    /// </summary>
    public long? UnitCost { get; init; }

    /// <summary>
    /// The total cost of the proposed or ordered units, in minor units of the base currency. It is null if unknown.
    /// </summary>
    public long? Value =>
        UnitCost is { } cost ? long.CreateSaturating((Int128)cost * (OrderedQuantity ?? Quantity)) : null;

    /// <summary>
    /// The forecast revenue that stock and open orders do not cover, in minor units of the base currency. It spans the
    /// days that the order covers, and at least 28. It is null if the proposal is not open or the price is unknown.
    /// </summary>
    public long? RevenueAtRisk { get; init; }

    /// <summary>The revenue at risk without tax, in minor units.</summary>
    public long? NetRevenueAtRisk { get; init; }

    /// <summary>The units needed before applying the supplier's minimum and pack size.</summary>
    public int? Needed { get; init; }

    /// <summary>An explanation of the quantity, or of why the proposal was withdrawn.</summary>
    public string Reason { get; init; } = "";

    /// <summary>The units in stock when the proposal was last revised.</summary>
    public required int Stock { get; init; }

    /// <summary>The units on order at that time.</summary>
    public int UnderWay { get; init; }

    /// <summary>The units on order that were overdue at that time.</summary>
    [JsonPropertyName("lateUnits")]
    public int Late { get; init; }

    /// <summary>The id of the product's group, such as its style, or null if it has none.</summary>
    public string? Group { get; init; }

    /// <summary>The name of that group.</summary>
    public string? GroupName { get; init; }

    /// <summary>The product's options in its group, such as "Black / XL", or null if it has none.</summary>
    public string? Variant { get; init; }

    /// <summary>The units sold in the last 56 days including today, before returns.</summary>
    public int Sold56Days { get; init; }

    /// <summary>The units sold in the last 365 days including today, before returns.</summary>
    public int Sold365Days { get; init; }

    /// <summary>The units owed to customers.</summary>
    public int BackOrders { get; init; }

    /// <summary>
    /// The first day on which demand finds no stock without a new order; null if not within a year. Without stock, it
    /// is today or null.
    /// </summary>
    public DateOnly? RunsOutOn { get; init; }

    /// <summary>The last day on which an order arrives before the stock runs out. It can be in the past.</summary>
    public DateOnly? OrderBy { get; init; }

    /// <summary>The units of demand that are lost before the order can arrive. They are not ordered.</summary>
    public int? UnitsLost { get; init; }

    /// <summary>The day of an open order that arrives too late to prevent a shortage, or null.</summary>
    public DateOnly? BridgesUntil { get; init; }

    /// <summary>The units expected to sell until the delivery after this one, or until the last day of sale.</summary>
    public int? ExpectedDemand { get; init; }

    /// <summary>The returned units on which that period relies.</summary>
    public int? ExpectedReturns { get; init; }

    /// <summary>Whether the safety stock is limited to six weeks of demand, and so misses the service level.</summary>
    public bool SafetyStockLimited { get; init; }

    /// <summary>The first day on which the supplier takes the order.</summary>
    public DateOnly? OrderOn { get; init; }

    /// <summary>The units kept in reserve against uncertain demand and late deliveries.</summary>
    public required double SafetyStock { get; init; }

    /// <summary>The stock level, in units, at which an order is due.</summary>
    public required double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that an order restores.</summary>
    public required double OrderUpTo { get; init; }

    /// <summary>The number of days from an order to its arrival, including any wait for the supplier.</summary>
    public required int LeadTimeDays { get; init; }

    /// <summary>The target probability, from 0 to 1, that the stock lasts until the next delivery.</summary>
    public required double ServiceLevel { get; init; }

    /// <summary>The last day that stock and this order are expected to last.</summary>
    public DateOnly? LastsUntil { get; init; }

    /// <summary>The last day of sale for a product that is ordered only once, otherwise null.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The units in unusually large orders that the forecast excludes, or null if there are none.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>The state: open, accepted, dismissed or no_longer_due.</summary>
    public required string State { get; init; }

    public required DateTimeOffset ProposedAt { get; init; }

    public DateTimeOffset? DecidedAt { get; init; }

    /// <summary>The person or API key that accepted or dismissed the proposal.</summary>
    public string? DecidedBy { get; init; }

    /// <summary>The units ordered, or null unless the proposal was accepted.</summary>
    public int? OrderedQuantity { get; init; }

    /// <summary>The expected delivery time, or null unless the proposal was accepted.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }

    /// <summary>The number of ordered units received so far.</summary>
    public int ReceivedQuantity { get; init; }

    /// <summary>
    /// The state of the order: placed, partly_received, received or cancelled. It is null unless the proposal was
    /// accepted.
    /// </summary>
    public string? OrderState { get; init; }

    /// <summary>The number of the purchase order, or null unless the proposal was accepted.</summary>
    public string? OrderNumber { get; init; }

    /// <summary>The number of days until an order placed at the next stock review would arrive.</summary>
    [JsonIgnore]
    public int? DaysToLast { get; init; }

    [JsonIgnore]
    public DateOnly? RevisedOn { get; init; }

    /// <summary>Stock when it was withdrawn; null if that was unknown.</summary>
    [JsonIgnore]
    public int? WithdrawnStock { get; init; }

    [JsonIgnore]
    public int? WithdrawnUnderWay { get; init; }

    /// <summary>The stock level at which an order was due at that time, or null if no sales were expected.</summary>
    [JsonIgnore]
    public int? WithdrawnDueAt { get; init; }

    /// <summary>Whether the product was on sale at that time, or null if the withdrawal predates this column.</summary>
    [JsonIgnore]
    public bool? WithdrawnOnSale { get; init; }

    /// <summary>A cause that the stock at that time does not show: not_restocked or can_wait.</summary>
    [JsonIgnore]
    public string? WithdrawnBecause { get; init; }
}

/// <summary>The totals of one supplier's open proposals. Amounts are in minor units of the base currency.</summary>
public sealed record SupplierTotal
{
    /// <summary>The supplier ID, or null for products without a supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>The supplier's display name.</summary>
    public string? Name { get; init; }

    /// <summary>The number of open proposals.</summary>
    public required int Proposals { get; init; }

    /// <summary>The total number of units proposed.</summary>
    public required long Units { get; init; }

    /// <summary>The total cost of the goods whose unit cost is known.</summary>
    public required long Value { get; init; }

    /// <summary>The number of proposals excluded from the value because their unit cost is unknown.</summary>
    public required int ProposalsWithoutCost { get; init; }

    /// <summary>The sum of the known fixed order costs, with one order per proposal.</summary>
    public required long OrderCosts { get; init; }

    /// <summary>The sum of the proposals' revenue at risk, in minor units of the base currency.</summary>
    public long RevenueAtRisk { get; init; }

    /// <summary>The revenue at risk without tax, in minor units.</summary>
    public long NetRevenueAtRisk { get; init; }

    /// <summary>The supplier's currency, or null if the shop has no exchange rate for it.</summary>
    public string? Currency { get; init; }

    /// <summary>The value of the goods, in minor units of the supplier's currency.</summary>
    public long OrderValue { get; init; }

    /// <summary>The minimum order value, in minor units of the supplier's currency.</summary>
    public long? MinimumOrderValue { get; init; }

    /// <summary>The amount missing from the minimum, in minor units of the supplier's currency.</summary>
    public long Shortfall => Math.Max(0, (MinimumOrderValue ?? 0) - OrderValue);
}

/// <summary>The shop's service level: the share of deliveries that arrive before the stock runs out.</summary>
/// <param name="Requested">The level for products without one of their own.</param>
/// <param name="Achieved">The level of the deliveries received in the last 26 weeks, or null without any.</param>
/// <param name="Deliveries">The number of those deliveries. Each product of an order counts once.</param>
/// <param name="Replay">
/// The replay of those weeks at the default terms, which calibrates the safety stock. It is null if it had fewer than
/// 100 deliveries.
/// </param>
public sealed record ServiceLevelReport(
    double Requested, double? Achieved, int Deliveries, ServiceCalibration? Replay);

/// <summary>The result of replaying a shop's past. A level is the share of deliveries without a stock-out.</summary>
/// <param name="Deliveries">The number of deliveries in the replay.</param>
/// <param name="Uncalibrated">The level with a safety factor of 1.</param>
/// <param name="Calibrated">The level with the chosen factor.</param>
/// <param name="SafetyFactor">The factor, from 1 to 2, on the normal quantile of each product's service level.</param>
/// <param name="NextPointStock">
/// The share of further stock that one more percentage point takes, or null if the replay did not reach it.
/// </param>
public sealed record ServiceCalibration(
    int Deliveries, double Uncalibrated, double Calibrated, double SafetyFactor, double? NextPointStock);

namespace Ecom.Client;

/// <summary>A proposal to reorder a product.</summary>
/// <param name="ProposalId">The id, used to accept the proposal.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Name">The product name; null if it is not in the catalogue.</param>
/// <param name="Supplier">The supplier; null if unknown.</param>
/// <param name="Quantity">Units to order.</param>
/// <param name="Stock">Units on hand.</param>
/// <param name="UnderWay">The units on order that have not arrived.</param>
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

    /// <summary>Why the order is due or no longer due; null if the service does not provide a reason.</summary>
    public string? Reason { get; init; }

    /// <summary>The unit cost, now or when ordered, in minor units of the base currency; null if unknown.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The total cost of the proposed or ordered units; null if unknown.</summary>
    public long? Value { get; init; }

    /// <summary>
    /// The forecast revenue that stock and open orders do not cover, in minor units of the base currency. It spans the
    /// days that the order covers, and at least 28. It is null if the proposal is not open or the price is unknown.
    /// </summary>
    public long? RevenueAtRisk { get; init; }

    /// <summary>The revenue at risk without tax, in minor units.</summary>
    public long? NetRevenueAtRisk { get; init; }

    /// <summary>The units needed, before applying the minimum quantity and the pack size.</summary>
    public int? Needed { get; init; }

    /// <summary>The overdue units of earlier orders, which no longer count as on order.</summary>
    public int LateUnits { get; init; }

    /// <summary>The part of the reorder point that guards against errors and late deliveries.</summary>
    public double SafetyStock { get; init; }

    /// <summary>The stock level at which an order is due.</summary>
    public double ReorderPoint { get; init; }

    /// <summary>The target stock level after an order.</summary>
    public double OrderUpTo { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int LeadTimeDays { get; init; }

    /// <summary>Probability that the stock lasts until the next delivery.</summary>
    public double ServiceLevel { get; init; }

    /// <summary>The last day that stock and this order are expected to last.</summary>
    public DateOnly? LastsUntil { get; init; }

    /// <summary>The last day of sale of a product that is ordered only once; otherwise null.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The units in unusually large orders that the forecast excludes; null if there are none.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>When it was proposed.</summary>
    public DateTimeOffset ProposedAt { get; init; }

    /// <summary>When it was accepted, dismissed or withdrawn.</summary>
    public DateTimeOffset? DecidedAt { get; init; }

    /// <summary>The client whose API key made the decision.</summary>
    public string? DecidedBy { get; init; }

    /// <summary>The units ordered, or null unless the proposal was accepted.</summary>
    public int? OrderedQuantity { get; init; }

    /// <summary>The expected delivery time; null unless the proposal was accepted.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }

    /// <summary>The units received so far.</summary>
    public int ReceivedQuantity { get; init; }

    /// <summary>
    /// The state of the order: placed, partly_received, received or cancelled. It is null unless the proposal was
    /// accepted.
    /// </summary>
    public string? OrderState { get; init; }

    /// <summary>The number of the purchase order, or null unless the proposal was accepted.</summary>
    public string? OrderNumber { get; init; }
}

/// <summary>The orders that are due with one supplier. Amounts are minor units of the base currency.</summary>
/// <param name="Supplier">The supplier id; null for products without a supplier.</param>
/// <param name="Name">The display name.</param>
/// <param name="Proposals">Open proposals.</param>
/// <param name="Units">The total units in the open proposals.</param>
/// <param name="Value">The total cost of the goods whose cost is known.</param>
/// <param name="ProposalsWithoutCost">
/// The number of proposals excluded from the value because their unit cost is unknown.
/// </param>
/// <param name="OrderCosts">The sum of the known fixed ordering costs, one per proposal.</param>
public sealed record DueWithSupplier(
    string? Supplier, string? Name, int Proposals, long Units, long Value, int ProposalsWithoutCost, long OrderCosts)
{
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
    public long Shortfall { get; init; }
}

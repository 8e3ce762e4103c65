namespace Ecom.Client;

/// <summary>A supplier's delivery terms. Null values use the platform's settings.</summary>
public sealed record SupplierTerms
{
    /// <summary>The display name; null uses the id.</summary>
    public string? Name { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>The standard deviation of the lead time, in days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>The minimum order quantity per product.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>The pack size. Order quantities are multiples of it.</summary>
    public int? PackSize { get; init; }

    /// <summary>
    /// The fixed cost of ordering one product, excluding the goods, in minor units of the base currency.
    /// </summary>
    public long? OrderCost { get; init; }

    /// <summary>The address for purchase orders. Null keeps the stored one, and "" removes it.</summary>
    public string? Address { get; init; }

    /// <summary>The ISO 4217 code of its prices, which needs an exchange rate. Null keeps the stored one.</summary>
    public string? Currency { get; init; }

    /// <summary>The minimum order value in minor units of that currency. Null keeps it, and 0 removes it.</summary>
    public long? MinimumOrderValue { get; init; }

    /// <summary>The weekdays on which it takes orders, such as monday. Null keeps them, and [] means all.</summary>
    public IReadOnlyList<string>? OrderDays { get; init; }

    /// <summary>Its holidays, which do not count as lead time. Null keeps them, and [] removes them.</summary>
    public IReadOnlyList<ClosedPeriod>? ClosedPeriods { get; init; }
}

/// <summary>A supplier. Null terms use the platform's settings.</summary>
/// <param name="SupplierId">The supplier.</param>
/// <param name="Name">The display name.</param>
/// <param name="LeadTimeDays">Days from an order to its arrival.</param>
/// <param name="LeadTimeDeviation">The standard deviation of the lead time, in days.</param>
/// <param name="MinimumQuantity">The minimum order quantity per product.</param>
/// <param name="PackSize">The pack size. Order quantities are multiples of it.</param>
/// <param name="Products">The number of products bought from the supplier.</param>
/// <param name="OpenOrders">The number of orders that are not fully delivered.</param>
/// <param name="DeliveryDays">The mean observed delivery time, in days; null before the first delivery.</param>
public sealed record ShopSupplier(
    string SupplierId, string Name, int? LeadTimeDays, double? LeadTimeDeviation, int? MinimumQuantity, int? PackSize,
    long Products, long OpenOrders, double? DeliveryDays)
{
    /// <summary>
    /// The fixed cost of ordering one product, excluding the goods, in minor units of the base currency.
    /// </summary>
    public long? OrderCost { get; init; }

    /// <summary>
    /// The standard deviation of the observed delivery times, in days; null before the second delivery.
    /// </summary>
    public double? DeliveryDeviation { get; init; }

    /// <summary>When its terms were last set.</summary>
    public DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The client whose API key set the terms.</summary>
    public string? UpdatedBy { get; init; }

    /// <summary>The postal address and contact details for purchase orders.</summary>
    public string? Address { get; init; }

    /// <summary>The ISO 4217 code of the supplier's prices. Null means the base currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The minimum value of an order, in minor units of the supplier's currency.</summary>
    public long? MinimumOrderValue { get; init; }

    // Empty lists become null, so that suppliers without a calendar compare by value.

    /// <summary>The weekdays on which it takes orders, such as monday. Null means all.</summary>
    public IReadOnlyList<string>? OrderDays { get; init => field = value is [] ? null : value; }

    /// <summary>Its holidays, which do not count as lead time. Null means none.</summary>
    public IReadOnlyList<ClosedPeriod>? ClosedPeriods { get; init => field = value is [] ? null : value; }
}

/// <summary>
/// A product's supply terms. Null values use the supplier's terms or the platform's settings. Amounts are in minor
/// units of the base currency.
/// </summary>
public sealed record ProductSupply
{
    /// <summary>The supplier id.</summary>
    public string? Supplier { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>The standard deviation of the lead time, in days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>Days of demand that an order covers beyond the reorder point.</summary>
    public int? CoverDays { get; init; }

    /// <summary>Probability that the stock lasts until the next delivery.</summary>
    public double? ServiceLevel { get; init; }

    /// <summary>
    /// The cost per unit of unmet demand. Together with <see cref="HoldingCost"/>, it replaces the service level.
    /// </summary>
    public long? ShortageCost { get; init; }

    /// <summary>The cost per unit left over when the next order arrives, or after the last day of sale.</summary>
    public long? HoldingCost { get; init; }

    /// <summary>The fixed cost of placing an order, excluding the goods. It replaces <see cref="CoverDays"/>.</summary>
    public long? OrderCost { get; init; }

    /// <summary>The inventory policy: order_up_to, fixed_quantity, base_stock or once.</summary>
    public string? Policy { get; init; }

    /// <summary>The units per order for the fixed_quantity policy.</summary>
    public int? OrderQuantity { get; init; }

    /// <summary>The last day of sale for the once policy.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The minimum order quantity.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>The pack size. Order quantities are multiples of it.</summary>
    public int? PackSize { get; init; }

    /// <summary>The unit cost.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The supplier's number for the product. Null keeps the stored one, and "" removes it.</summary>
    public string? ArticleNumber { get; init; }

    /// <summary>
    /// The price of one unit in minor units of the supplier's currency, which then determines the unit cost. Null keeps
    /// the stored price. 0 or a different unit cost removes it.
    /// </summary>
    public long? SupplierPrice { get; init; }
}

/// <summary>The stock of a product compared with its demand.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Name">The product name.</param>
/// <param name="Supplier">The supplier; null if unknown.</param>
/// <param name="State">out_of_stock, low, overstock, unsold, healthy or not_restocked.</param>
/// <param name="Stock">Units on hand.</param>
/// <param name="UnderWay">The units on order that have not arrived.</param>
/// <param name="ExpectedPerDay">The expected units sold per day.</param>
/// <param name="DaysOfCover">The number of days that the stock will last; null if no sales are expected.</param>
/// <param name="UnitsLost">The estimated units of sales lost since the stockout began; null while in stock.</param>
public sealed record StockHealth(
    string ProductId,
    string Name,
    string? Supplier,
    string State,
    int Stock,
    int UnderWay,
    double ExpectedPerDay,
    double? DaysOfCover,
    double? UnitsLost)
{
    /// <summary>The daily demand less the units of it that come back and can be sold again.</summary>
    public double NetPerDay { get; init; }

    /// <summary>The units of the product's open reorder proposal, or null if it has none.</summary>
    public int? ProposedQuantity { get; init; }

    /// <summary>The units owed to customers.</summary>
    public int BackOrders { get; init; }

    /// <summary>
    /// The first day on which demand finds no stock without a new order; null if not within a year. Without stock, it
    /// is today or null.
    /// </summary>
    public DateOnly? RunsOutOn { get; init; }

    /// <summary>The last day on which an order arrives before the stock runs out. It can be in the past.</summary>
    public DateOnly? OrderBy { get; init; }

    /// <summary>The units on order that are overdue.</summary>
    public int LateUnits { get; init; }

    /// <summary>
    /// A for the products that earn the first 80 % of the coming year's revenue, B for the next 15 %, otherwise C.
    /// </summary>
    public string? AbcClass { get; init; }

    /// <summary>The cost of the stock in minor units of the base currency, or null if it is unknown.</summary>
    public long? StockValue { get; init; }

    /// <summary>The units in stock beyond both the demand of 90 days and the order-up-to level.</summary>
    public int ExcessUnits { get; init; }

    /// <summary>The cost of those units in minor units of the base currency, or null if it is unknown.</summary>
    public long? ExcessValue { get; init; }

    /// <summary>
    /// The revenue that a low or sold-out product loses without a new order, in minor units of the base currency. It
    /// spans the days that an order covers, and at least 28. It is null if the price is unknown.
    /// </summary>
    public long? RevenueAtRisk { get; init; }

    /// <summary>The revenue at risk without tax, in minor units.</summary>
    public long? NetRevenueAtRisk { get; init; }
}

/// <summary>A product, or a group with its variants, that the shop does not buy again.</summary>
/// <param name="Id">The id of the product or group.</param>
/// <param name="Name">Its name; null if it is not in the catalogue.</param>
/// <param name="Variants">The number of a group's variants that this choice covers, or 0 for a product.</param>
/// <param name="UpdatedAt">When the choice was made.</param>
/// <param name="UpdatedBy">The person or API key that made it.</param>
public sealed record NotRestocked(string Id, string? Name, int Variants, DateTimeOffset UpdatedAt, string UpdatedBy);

/// <summary>Days on which a supplier neither takes orders nor works on them.</summary>
/// <param name="FirstDay">The first closed day.</param>
/// <param name="LastDay">The last closed day.</param>
public sealed record ClosedPeriod(DateOnly FirstDay, DateOnly LastDay);

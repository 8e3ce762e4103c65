namespace Ecom.Api.Forecasting;

/// <summary>The stock of one product.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Name">The product name.</param>
/// <param name="Stock">Units on hand; null if the shop never reported it.</param>
/// <param name="Days">The stock on recent days, oldest first.</param>
public sealed record StockResponse(string ProductId, string Name, int? Stock, IReadOnlyList<StockDay> Days)
{
    /// <summary>The units that each location last reported. Later sales reduce only the total.</summary>
    public required IReadOnlyDictionary<string, int> StockByLocation { get; init; }

    /// <summary>The bundles that take its stock, or its parts if it is a bundle.</summary>
    public required IReadOnlyList<BundlePart> Bundles { get; init; }
}

/// <summary>The stock of one product on one day.</summary>
public sealed record StockDay
{
    public required DateOnly Day { get; init; }

    /// <summary>
    /// The units at the end of the day: the last reported stock with later receipts and sales. It is null if unknown.
    /// </summary>
    public int? Stock { get; init; }

    /// <summary>Units sold on that day.</summary>
    public required int Sold { get; init; }
}

/// <summary>A product in a bundle.</summary>
/// <param name="BundleId">The bundle's product id.</param>
/// <param name="ProductId">The part's product id.</param>
/// <param name="Quantity">The units of the part in one bundle.</param>
public sealed record BundlePart(string BundleId, string ProductId, int Quantity);

/// <summary>A product's stock compared with its expected demand.</summary>
public sealed record StockHealth
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    /// <summary>The supplier ID, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>
    /// The state: out_of_stock, low (an order is due or a shortage is coming), overstock, unsold (no demand is
    /// expected), healthy or not_restocked.
    /// </summary>
    public required string State { get; init; }

    /// <summary>The number of units in stock.</summary>
    public required int Stock { get; init; }

    /// <summary>The units on order that have not arrived.</summary>
    public required int UnderWay { get; init; }

    /// <summary>The expected demand in units per day.</summary>
    public required double ExpectedPerDay { get; init; }

    /// <summary>The daily demand less the units of it that come back and can be sold again.</summary>
    public double NetPerDay { get; init; }

    /// <summary>The days that the stock lasts at that demand; null without demand or out of season.</summary>
    public double? DaysOfCover { get; init; }

    /// <summary>The estimated units of sales lost since the product ran out, or null while it is in stock.</summary>
    public double? UnitsLost { get; init; }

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

/// <summary>The products in one state of stock health.</summary>
/// <param name="State">The state: out_of_stock, low, overstock, unsold, healthy or not_restocked.</param>
/// <param name="Products">The number of products.</param>
/// <param name="Units">The number of their units in stock.</param>
/// <param name="StockValue">The cost of those units, in minor units of the base currency.</param>
/// <param name="ExcessValue">The cost of their excess units, in minor units of the base currency.</param>
/// <param name="RevenueAtRisk">Their revenue at risk, in minor units of the base currency.</param>
/// <param name="NetRevenueAtRisk">The revenue at risk without tax, in minor units.</param>
/// <param name="ProductsWithoutCost">The number of products in stock whose unknown cost the values leave out.</param>
/// <param name="Proposals">The number of products with an open reorder proposal.</param>
/// <param name="ProposalsNetRevenueAtRisk">Their part of the revenue at risk without tax, in minor units.</param>
public sealed record StockTotal(
    string State,
    long Products,
    long Units,
    long StockValue,
    long ExcessValue,
    long RevenueAtRisk,
    long NetRevenueAtRisk,
    long ProductsWithoutCost,
    long Proposals,
    long ProposalsNetRevenueAtRisk);

/// <summary>A product, or a group with its variants, that the shop does not buy again.</summary>
public sealed record NotRestocked
{
    /// <summary>The id of the product or group.</summary>
    public required string Id { get; init; }

    /// <summary>Its name, or null if it is not in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>The number of a group's variants that this choice covers, or 0 for a product.</summary>
    public int Variants { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that made the choice.</summary>
    public required string UpdatedBy { get; init; }
}

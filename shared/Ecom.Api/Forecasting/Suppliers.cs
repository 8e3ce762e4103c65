namespace Ecom.Api.Forecasting;

/// <summary>A supplier and its terms. Null values use the service's defaults.</summary>
public sealed record Supplier
{
    public required string SupplierId { get; init; }

    /// <summary>The display name.</summary>
    public required string Name { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>The standard deviation of the lead time, in days. Null means 0.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>The minimum number of units of a product in an order. Null means 1.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>The number of units in a pack. Null means 1.</summary>
    public int? PackSize { get; init; }

    /// <summary>
    /// The fixed cost of ordering one product, excluding the goods, in minor units of the base currency.
    /// </summary>
    public long? OrderCost { get; init; }

    /// <summary>The number of products bought from this supplier.</summary>
    public long Products { get; init; }

    /// <summary>The number of orders that are not fully delivered.</summary>
    public long OpenOrders { get; init; }

    /// <summary>
    /// The mean number of days until an order was fully delivered, or null before the first delivery.
    /// </summary>
    public double? DeliveryDays { get; init; }

    /// <summary>The standard deviation of the delivery days, or null before the second delivery.</summary>
    public double? DeliveryDeviation { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>
    /// The person or API key that saved the supplier, or that first named it in a product's supply terms.
    /// </summary>
    public required string UpdatedBy { get; init; }

    /// <summary>The postal address and contact details for purchase orders.</summary>
    public string? Address { get; init; }

    /// <summary>The ISO 4217 code of the supplier's prices. Null means the base currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The minimum value of an order, in minor units of the supplier's currency.</summary>
    public long? MinimumOrderValue { get; init; }

    /// <summary>The weekdays on which it takes orders, such as monday. An empty list means all.</summary>
    public string[]? OrderDays { get; init; }

    /// <summary>Its holidays, which do not count as lead time.</summary>
    public IReadOnlyList<ClosedPeriod>? ClosedPeriods { get; init; }
}

/// <summary>Days on which a supplier neither takes orders nor works on them.</summary>
/// <param name="FirstDay">The first closed day.</param>
/// <param name="LastDay">The last closed day.</param>
public sealed record ClosedPeriod(DateOnly FirstDay, DateOnly LastDay);

/// <summary>A product's supply terms. Null values use the supplier's terms or the service's defaults.</summary>
public sealed record ProductSupply
{
    public required string ProductId { get; init; }

    /// <summary>The ID of the supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>The number of days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>The standard deviation of the lead time, in days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>The replenishment policy. Null means order_up_to.</summary>
    public string? Policy { get; init; }

    /// <summary>The number of units in each order, for the fixed_quantity policy.</summary>
    public int? OrderQuantity { get; init; }

    /// <summary>The last day of sale, for the once policy.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The days of demand that an order covers beyond the reorder point.</summary>
    public int? CoverDays { get; init; }

    /// <summary>The probability, from 0 to 1, that the stock lasts until the next delivery.</summary>
    public double? ServiceLevel { get; init; }

    /// <summary>The minimum number of units in an order.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>The number of units in a pack.</summary>
    public int? PackSize { get; init; }

    /// <summary>The cost of one unit, in minor units of the base currency.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The cost of being one unit short, in minor units of the base currency.</summary>
    public long? ShortageCost { get; init; }

    /// <summary>The cost of one unit left over, in minor units of the base currency.</summary>
    public long? HoldingCost { get; init; }

    /// <summary>The fixed cost of an order, excluding the goods, in minor units of the base currency.</summary>
    public long? OrderCost { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that saved the terms.</summary>
    public required string UpdatedBy { get; init; }

    /// <summary>The supplier's number for the product.</summary>
    public string? ArticleNumber { get; init; }

    /// <summary>The supplier's price of one unit, in minor units of its currency.</summary>
    public long? SupplierPrice { get; init; }

    /// <summary>The ISO 4217 code of that price.</summary>
    public string? SupplierCurrency { get; init; }
}

/// <summary>A product's effective supply terms. Costs are in minor units of the base currency.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="Supplier">The supplier's id.</param>
/// <param name="LeadTimeDays">The number of days from an order to its arrival.</param>
/// <param name="CoverDays">The days of demand that an order covers beyond the reorder point.</param>
/// <param name="ServiceLevel">
/// The target probability, from 0 to 1, that the stock lasts until the next delivery.
/// </param>
/// <param name="MinimumQuantity">The minimum number of units in an order.</param>
/// <param name="PackSize">The number of units in a pack. Orders are multiples of it.</param>
/// <param name="UpdatedAt">The time of the last change. Null if the product has no terms of its own.</param>
/// <param name="UpdatedBy">The client that made the last change.</param>
/// <param name="LeadTimeDeviation">The standard deviation of the lead time, in days.</param>
/// <param name="UnitCost">The cost of one unit, in minor units of the base currency.</param>
/// <param name="Policy">order_up_to, fixed_quantity, base_stock or once.</param>
/// <param name="OrderQuantity">The units in each order under the policy fixed_quantity.</param>
/// <param name="LastDay">The last day of sale under the policy once.</param>
/// <param name="ShortageCost">The cost of each unit of unmet demand, in minor units of the base currency.</param>
/// <param name="HoldingCost">The cost of each unit left over, in minor units of the base currency.</param>
/// <param name="OrderCost">The fixed cost of placing an order, in minor units of the base currency.</param>
/// <param name="ArticleNumber">The supplier's number for the product.</param>
/// <param name="SupplierPrice">The supplier's price of one unit, in minor units of its currency.</param>
/// <param name="SupplierCurrency">The ISO 4217 code of that price.</param>
/// <param name="Restocked">False if the product or its group is marked as not restocked.</param>
public sealed record SupplyResponse(
    string ProductId,
    string? Supplier,
    int LeadTimeDays,
    int CoverDays,
    double ServiceLevel,
    int MinimumQuantity,
    int PackSize,
    DateTimeOffset? UpdatedAt,
    string? UpdatedBy,
    double LeadTimeDeviation,
    long? UnitCost,
    string Policy,
    int? OrderQuantity,
    DateOnly? LastDay,
    long? ShortageCost,
    long? HoldingCost,
    long? OrderCost,
    string? ArticleNumber,
    long? SupplierPrice,
    string? SupplierCurrency,
    bool Restocked);

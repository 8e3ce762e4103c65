using System.Text.Json.Serialization;

namespace Ecom.Api.Forecasting;

/// <summary>A request to add or replace a supplier.</summary>
/// <example>{"name": "Stoke Pottery", "leadTimeDays": 7, "minimumQuantity": 24, "packSize": 12}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SupplierRequest
{
    /// <summary>The display name. The default is the ID.</summary>
    public string? Name { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>The standard deviation of the lead time, in days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>The minimum number of units of a product in an order.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>The number of units in a pack. Order quantities are multiples of it.</summary>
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
    public string[]? OrderDays { get; init; }

    /// <summary>Its holidays, which do not count as lead time. Null keeps them, and [] removes them.</summary>
    public IReadOnlyList<ClosedPeriod>? ClosedPeriods { get; init; }
}

/// <summary>A request to set a product's supply terms.</summary>
/// <example>{"leadTimeDays": 7, "serviceLevel": 0.95, "packSize": 12, "unitCost": 350}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SupplyRequest
{
    /// <summary>The ID of the supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>Days from an order to its arrival, from 0 to 365.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>The standard deviation of the lead time, in days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>Days of demand that an order covers beyond the reorder point, from 0 to 365.</summary>
    public int? CoverDays { get; init; }

    /// <summary>Probability that the stock lasts until the next delivery.</summary>
    public double? ServiceLevel { get; init; }

    /// <summary>
    /// The cost of being one unit short, in minor units of the base currency. Together with <see cref="HoldingCost"/>,
    /// it replaces the service level.
    /// </summary>
    public long? ShortageCost { get; init; }

    /// <summary>
    /// The cost of one unit left over at the next delivery or after the last day of sale, in minor units of the base
    /// currency.
    /// </summary>
    public long? HoldingCost { get; init; }

    /// <summary>
    /// The fixed cost of an order, excluding the goods, in minor units of the base currency. It replaces
    /// <see cref="CoverDays"/>, which is derived from it.
    /// </summary>
    public long? OrderCost { get; init; }

    /// <summary>
    /// The replenishment policy: order_up_to (default), fixed_quantity, base_stock (reorder what was sold) or once.
    /// </summary>
    public string? Policy { get; init; }

    /// <summary>The number of units in each order, for the fixed_quantity policy.</summary>
    public int? OrderQuantity { get; init; }

    /// <summary>The last day of sale in the shop's time zone, for the once policy.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The minimum number of units in an order.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>The number of units in a pack. Order quantities are multiples of it.</summary>
    public int? PackSize { get; init; }

    /// <summary>The purchase cost of one unit, in minor units of the base currency.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The supplier's number for the product. Null keeps the stored one, and "" removes it.</summary>
    public string? ArticleNumber { get; init; }

    /// <summary>
    /// The price of one unit in minor units of the supplier's currency, which then determines the unit cost. Null keeps
    /// the stored price. 0 or a different unit cost removes it.
    /// </summary>
    public long? SupplierPrice { get; init; }
}

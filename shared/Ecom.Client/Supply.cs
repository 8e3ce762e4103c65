namespace Ecom.Client;

/// <summary>On what terms a supplier delivers; null follows the platform's settings.</summary>
public sealed record SupplierTerms
{
    /// <summary>For people; null is the id.</summary>
    public string? Name { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>Standard deviation of these days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>Fewest units of a product in an order.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>Orders are multiples of it.</summary>
    public int? PackSize { get; init; }

    /// <summary>What an order of one product costs, apart from its goods, minor units of the base currency.</summary>
    public long? OrderCost { get; init; }
}

/// <summary>A supplier; terms that are null follow the platform's settings.</summary>
/// <param name="SupplierId">The supplier.</param>
/// <param name="Name">For people.</param>
/// <param name="LeadTimeDays">Days from an order to its arrival.</param>
/// <param name="LeadTimeDeviation">Standard deviation of these days.</param>
/// <param name="MinimumQuantity">Fewest units of a product in an order.</param>
/// <param name="PackSize">Orders are multiples of it.</param>
/// <param name="Products">Products that are bought from it.</param>
/// <param name="OpenOrders">Orders of which something has still to come.</param>
/// <param name="DeliveryDays">Mean days that its orders took; null before the first one.</param>
public sealed record ShopSupplier(
    string SupplierId, string Name, int? LeadTimeDays, double? LeadTimeDeviation, int? MinimumQuantity, int? PackSize,
    long Products, long OpenOrders, double? DeliveryDays)
{
    /// <summary>What an order of one product costs, apart from its goods, minor units of the base currency.</summary>
    public long? OrderCost { get; init; }

    /// <summary>Standard deviation of the days that its orders took; null before the second one.</summary>
    public double? DeliveryDeviation { get; init; }

    /// <summary>When its terms were last set.</summary>
    public DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Client of the key that set them.</summary>
    public string? UpdatedBy { get; init; }
}

/// <summary>
/// How a product is bought; null follows the supplier's terms or the platform's settings. Amounts are minor units of
/// the base currency.
/// </summary>
public sealed record ProductSupply
{
    /// <summary>Who sells it to the shop.</summary>
    public string? Supplier { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>Standard deviation of these days.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>Days of demand that an order covers beyond the reorder point.</summary>
    public int? CoverDays { get; init; }

    /// <summary>Probability that the stock lasts until the next delivery.</summary>
    public double? ServiceLevel { get; init; }

    /// <summary>What a missing unit costs; with <see cref="HoldingCost"/> in place of a service level.</summary>
    public long? ShortageCost { get; init; }

    /// <summary>What a unit costs that is left when the next order comes, or after the last day of sale.</summary>
    public long? HoldingCost { get; init; }

    /// <summary>What placing an order costs, apart from its goods; in place of <see cref="CoverDays"/>.</summary>
    public long? OrderCost { get; init; }

    /// <summary>order_up_to, fixed_quantity, base_stock or once.</summary>
    public string? Policy { get; init; }

    /// <summary>Units of each order under fixed_quantity.</summary>
    public int? OrderQuantity { get; init; }

    /// <summary>Last day of sale under once.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Fewest units of an order.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>Orders are multiples of it.</summary>
    public int? PackSize { get; init; }

    /// <summary>What one unit costs the shop.</summary>
    public long? UnitCost { get; init; }
}

/// <summary>The stock of a product compared with its demand.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Name">Its name.</param>
/// <param name="Supplier">Who sells it to the shop; null if unknown.</param>
/// <param name="State">out_of_stock, low, overstock, unsold or healthy.</param>
/// <param name="Stock">Units on hand.</param>
/// <param name="UnderWay">Units that were ordered and have not come.</param>
/// <param name="ExpectedPerDay">Expected sales.</param>
/// <param name="DaysOfCover">How long the stock lasts; null if nothing is expected to sell.</param>
/// <param name="UnitsLost">Units that would have sold since it ran out; null while in stock.</param>
public sealed record StockHealth(
    string ProductId,
    string Name,
    string? Supplier,
    string State,
    int Stock,
    int UnderWay,
    double ExpectedPerDay,
    double? DaysOfCover,
    double? UnitsLost);

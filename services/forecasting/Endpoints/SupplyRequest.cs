using System.Text.Json.Serialization;

namespace Ecom.Forecasting.Endpoints;

/// <summary>How a product is bought, as it is sent.</summary>
/// <example>{"leadTimeDays": 7, "serviceLevel": 0.95, "packSize": 12, "unitCost": 350}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record SupplyRequest
{
    /// <summary>Who sells it to the shop.</summary>
    public string? Supplier { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int? LeadTimeDays { get; init; }

    /// <summary>Standard deviation of these days: how late or early deliveries are.</summary>
    public double? LeadTimeDeviation { get; init; }

    /// <summary>Days of demand that an order covers beyond the reorder point.</summary>
    public int? CoverDays { get; init; }

    /// <summary>Probability that the stock lasts until the next delivery.</summary>
    public double? ServiceLevel { get; init; }

    /// <summary>What a unit short costs, minor units of the base currency; with <see cref="HoldingCost"/> in place of a
    /// service level.</summary>
    public long? ShortageCost { get; init; }

    /// <summary>What a unit costs that is left when the next order comes, or after the last day of sale.</summary>
    public long? HoldingCost { get; init; }

    /// <summary>What placing an order costs, apart from its goods, minor units of the base currency: in place of
    /// <see cref="CoverDays"/>, which follow from it.</summary>
    public long? OrderCost { get; init; }

    /// <summary>order_up_to (default), fixed_quantity, base_stock (order what was sold), or once.</summary>
    public string? Policy { get; init; }

    /// <summary>Units of each order under fixed_quantity.</summary>
    public int? OrderQuantity { get; init; }

    /// <summary>Last day of sale under once, in the shop's time zone.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Fewest units of an order.</summary>
    public int? MinimumQuantity { get; init; }

    /// <summary>Units that come together: orders are multiples of it.</summary>
    public int? PackSize { get; init; }

    /// <summary>What one unit costs the shop, minor units of the base currency.</summary>
    public long? UnitCost { get; init; }
}

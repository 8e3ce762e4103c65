namespace Ecom.Forecasting.Prices;

/// <summary>A product's prices and cost. Amounts are in minor units of the base currency.</summary>
internal sealed record ProductPrices
{
    public required string ProductId { get; init; }

    public string? Name { get; init; }

    public string? Category { get; init; }

    /// <summary>List price; null if unknown.</summary>
    public long? Price { get; init; }

    /// <summary>The purchase cost of one unit, or null if it is unknown.</summary>
    public long? Cost { get; init; }

    /// <summary>Earlier and present prices, oldest first.</summary>
    public IReadOnlyList<PriceChange> Changes { get; init; } = [];

    /// <summary>
    /// The prices planned for today or later, in date order. Once a day has passed, the catalogue's price applies.
    /// </summary>
    public IReadOnlyList<PlannedPrice> Planned { get; init; } = [];

    /// <summary>Returns the planned list price on a coming day, relative to today's.</summary>
    public double ListRatioOn(DateOnly day) =>
        Price > 0 && Planned.LastOrDefault(one => one.FirstDay <= day) is { } planned
            ? (double)planned.Price / Price.Value
            : 1;
}

/// <summary>A list price that applies from a future day.</summary>
internal sealed record PlannedPrice
{
    public required string ProductId { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>The list price, in minor units of the base currency.</summary>
    public required long Price { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that set the price.</summary>
    public required string UpdatedBy { get; init; }
}

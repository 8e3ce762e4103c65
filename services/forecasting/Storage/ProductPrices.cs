namespace Ecom.Forecasting.Storage;

/// <summary>What a product costs. Amounts are minor units of the base currency.</summary>
internal sealed record ProductPrices
{
    public required string ProductId { get; init; }

    public string? Name { get; init; }

    public string? Category { get; init; }

    /// <summary>List price; null if unknown.</summary>
    public long? Price { get; init; }

    /// <summary>What one unit costs the shop; null if unknown.</summary>
    public long? Cost { get; init; }

    /// <summary>Earlier and present prices, oldest first.</summary>
    public IReadOnlyList<PriceChange> Changes { get; init; } = [];

    /// <summary>Prices from today or a later day on, by that day. Once it is over the catalogue counts.</summary>
    public IReadOnlyList<PlannedPrice> Planned { get; init; } = [];

    /// <summary>Planned list price of a coming day over that of today.</summary>
    public double ListRatioOn(DateOnly day) =>
        Price > 0 && Planned.LastOrDefault(one => one.FirstDay <= day) is { } planned
            ? (double)planned.Price / Price.Value
            : 1;
}

/// <summary>A list price from a coming day on.</summary>
internal sealed record PlannedPrice
{
    public required string ProductId { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>Minor units of the base currency.</summary>
    public required long Price { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Client of the key that sent it.</summary>
    public required string UpdatedBy { get; init; }
}

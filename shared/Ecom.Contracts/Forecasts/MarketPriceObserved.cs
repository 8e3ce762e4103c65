namespace Ecom.Contracts.Forecasts;

/// <summary>A competitor's price for a product. Published by any system that monitors prices.</summary>
public sealed record MarketPriceObserved
{
    /// <summary>The shop's own id for the product.</summary>
    public required string ProductId { get; init; }

    /// <summary>The competitor's name, 1–100 characters. Always use the same name for the same seller.</summary>
    public required string Competitor { get; init; }

    /// <summary>Price of a unit in minor units of <see cref="Currency"/>, at least 1.</summary>
    public required long Price { get; init; }

    /// <summary>The ISO 4217 code in upper case. Forecasts use prices in the shop's base currency.</summary>
    public required string Currency { get; init; }

    /// <summary>When the price was observed, in UTC. The last observation of each day is used.</summary>
    public required DateTimeOffset ObservedAt { get; init; }

    /// <summary>A human-readable note on where the price was observed; null if unknown.</summary>
    public string? Source { get; init; }
}

using System.Text.Json.Serialization;
using Ecom.Contracts.Forecasts;

namespace Ecom.Forecasting.Endpoints;

/// <summary>What somebody else sells a product for, as it is sent.</summary>
/// <example>
/// {"productId": "mug", "competitor": "Other Shop", "price": 1199, "observedAt": "2026-03-01T09:00:00Z"}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record MarketPriceRequest
{
    public required string ProductId { get; init; }

    /// <summary>Who sells it, always the same for the same seller.</summary>
    public required string Competitor { get; init; }

    /// <summary>Minor units of its currency.</summary>
    public required long Price { get; init; }

    /// <summary>ISO 4217 code; default the base currency. Forecasts count with that one only.</summary>
    public string? Currency { get; init; }

    public required DateTimeOffset ObservedAt { get; init; }

    /// <summary>Where it was seen.</summary>
    public string? Source { get; init; }

    public MarketPriceObserved As(string baseCurrency) => new()
    {
        ProductId = ProductId,
        Competitor = Competitor,
        Price = Price,
        Currency = Currency ?? baseCurrency,
        ObservedAt = ObservedAt,
        Source = Source,
    };
}

namespace Ecom.FeatureStore.Storage;

/// <summary>One thing that a customer or visitor did with a product; a line of the NDJSON answer.</summary>
internal sealed record InteractionRow
{
    /// <summary>Known customer; also of an anonymous event whose browser is known by now.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Anonymous id; null when the customer is known.</summary>
    public string? AnonymousId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>Kind of event, for example "ProductViewed" or "ProductBought".</summary>
    public required string Kind { get; init; }

    /// <summary>How much the event says of liking: see <see cref="InteractionHistory.WeightOf"/>.</summary>
    public required double Weight { get; init; }

    /// <summary>1 to 5; null if it is not a review.</summary>
    public double? Rating { get; init; }

    public required DateTimeOffset At { get; init; }
}

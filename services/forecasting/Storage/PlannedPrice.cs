namespace Ecom.Forecasting.Storage;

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

namespace Ecom.Contracts;

/// <summary>
/// An amount in its original currency and in the shop's base currency, both in minor units (cents, pence).
/// </summary>
/// <remarks>
/// Ingestion converts the amount at the rate of the event's day. Consumers should sum only base amounts.
/// </remarks>
public sealed record Money
{
    /// <summary>The amount in minor units of <see cref="Currency"/>.</summary>
    public required long Amount { get; init; }

    /// <summary>ISO 4217 code, upper case.</summary>
    public required string Currency { get; init; }

    /// <summary>The amount in minor units of <see cref="BaseCurrency"/>.</summary>
    public required long BaseAmount { get; init; }

    /// <summary>The shop's base currency, ISO 4217.</summary>
    public required string BaseCurrency { get; init; }
}

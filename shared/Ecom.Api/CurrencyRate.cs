namespace Ecom.Api;

/// <summary>An exchange rate to the base currency.</summary>
public sealed class CurrencyRate
{
    /// <summary>ISO 4217 code.</summary>
    public string Currency { get; init; } = "";

    /// <summary>The first day (UTC) on which the rate applies. By default it applies from the beginning.</summary>
    public DateOnly From { get; init; } = DateOnly.MinValue;

    /// <summary>Units of the base currency for one unit of this one.</summary>
    public decimal Rate { get; init; }
}

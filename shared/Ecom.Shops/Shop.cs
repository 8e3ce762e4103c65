using Ecom.Shops.Tables;
using Microsoft.Extensions.Options;

namespace Ecom.Shops;

/// <summary>Provides the current shop settings from the <c>Shop</c> configuration section.</summary>
public sealed class Shop(IOptions<ShopOptions> options)
{
    private volatile Snapshot _current = new(options.Value);

    /// <summary>Raised with the new settings before they take effect.</summary>
    public event Action<ShopOptions>? Changing;

    /// <summary>All settings of the shop.</summary>
    public ShopOptions Description => _current.Options;

    /// <summary>The time zone that defines the shop's calendar days.</summary>
    public TimeZoneInfo TimeZone => _current.TimeZone;

    /// <summary>ISO 4217 code of the currency that all amounts are converted to.</summary>
    public string BaseCurrency => _current.Options.BaseCurrency;

    /// <summary>The number of decimal places of the shop's base currency.</summary>
    public int MinorDigits => _current.MinorDigits;

    /// <summary>
    /// Returns the date of an instant in the shop's time zone. It defines "today", weekdays and daily sales.
    /// </summary>
    public DateOnly GetDay(DateTimeOffset instant) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(instant, TimeZone).DateTime);

    /// <summary>
    /// Returns the minor units of the base currency for one minor unit of a currency, or null without a rate.
    /// </summary>
    public decimal? FindMinorRate(string currency, DateTimeOffset at)
    {
        var day = DateOnly.FromDateTime(at.UtcDateTime);
        var scale = Math.Pow(10, MinorDigits - (Currencies.MinorDigits(currency) ?? 2)).ToDecimal();
        return currency == BaseCurrency ? 1 : scale * Description.Rates
            .Where(one => one.Currency.Equals(currency, StringComparison.OrdinalIgnoreCase) && one.From <= day)
            .MaxBy(one => one.From)?.Rate;
    }

    /// <summary>Switches to new settings, which must already be validated.</summary>
    public void Update(ShopOptions description)
    {
        var next = new Snapshot(description);
        Changing?.Invoke(description);
        _current = next;
    }

    private sealed record Snapshot(ShopOptions Options)
    {
        public TimeZoneInfo TimeZone { get; } = TimeZoneInfo.FindSystemTimeZoneById(Options.TimeZone);

        public int MinorDigits { get; } = Currencies.MinorDigits(Options.BaseCurrency) ?? 2;
    }
}

using Ecom.ServiceDefaults.Tables;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults;

/// <summary>Provides the current shop settings from the <c>Shop</c> configuration section.</summary>
public sealed class Shop(IOptions<ShopOptions> options)
{
    private volatile Described _now = new(options.Value);

    /// <summary>Raised with the new settings before they take effect.</summary>
    public event Action<ShopOptions>? Changing;

    /// <summary>All settings of the shop.</summary>
    public ShopOptions Description => _now.Options;

    /// <summary>The time zone that defines the shop's calendar days.</summary>
    public TimeZoneInfo TimeZone => _now.TimeZone;

    /// <summary>ISO 4217 code of the currency that all amounts are converted to.</summary>
    public string BaseCurrency => _now.Options.BaseCurrency;

    /// <summary>The number of decimal places of the shop's base currency.</summary>
    public int MinorDigits => _now.MinorDigits;

    /// <summary>
    /// Returns the date of an instant in the shop's time zone. It defines "today", weekdays and daily sales.
    /// </summary>
    public DateOnly DayOf(DateTimeOffset instant) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(instant, TimeZone).DateTime);

    /// <summary>Switches to new settings, which must already be validated.</summary>
    internal void Become(ShopOptions description)
    {
        var next = new Described(description);
        Changing?.Invoke(description);
        _now = next;
    }

    private sealed record Described(ShopOptions Options)
    {
        public TimeZoneInfo TimeZone { get; } = TimeZoneInfo.FindSystemTimeZoneById(Options.TimeZone);

        public int MinorDigits { get; } = Currencies.MinorDigits(Options.BaseCurrency) ?? 2;
    }
}

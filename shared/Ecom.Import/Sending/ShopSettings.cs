namespace Ecom.Import.Sending;

/// <summary>The defaults for files that specify no currency or time zone.</summary>
/// <param name="Currency">The shop's base currency.</param>
/// <param name="TimeZone">The IANA name of the shop's time zone.</param>
public sealed record ShopSettings(string Currency, string TimeZone);

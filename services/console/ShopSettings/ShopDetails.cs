using Ecom.Shops;

namespace Ecom.Console.ShopSettings;

/// <summary>The shop's settings, as ingestion returns and accepts them.</summary>
public sealed record ShopDetails(
    string Name,
    string Country,
    string TimeZone,
    string BaseCurrency,
    string[] Languages,
    CurrencyRate[] Rates,
    string[] Events,
    bool? StoreBirthdays = null,
    bool? PricesIncludeTax = null,
    double? TaxRate = null,
    bool? StoreContacts = null,
    string? OrderUrl = null,
    string? CustomerUrl = null);

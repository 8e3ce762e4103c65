using System.Text.Json.Serialization;
using Ecom.Api;

namespace Ecom.Ingestion.Operations;

/// <summary>Changes settings. An omitted field keeps its value, and an empty text or list clears it.</summary>
/// <example>
/// {"name": "Tea Shop", "country": "GB", "timeZone": "Europe/London", "baseCurrency": "GBP", "languages": ["en"],
///  "rates": [{"currency": "EUR", "rate": 0.85}]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ShopChange
{
    /// <summary>The shop's display name.</summary>
    public string? Name { get; init; }

    /// <summary>The ISO 3166 code of the shop's main market.</summary>
    public string? Country { get; init; }

    /// <summary>The IANA name of the shop's time zone, for example "Europe/Berlin".</summary>
    public string? TimeZone { get; init; }

    /// <summary>ISO 4217 code of the currency that all amounts are converted to.</summary>
    public string? BaseCurrency { get; init; }

    /// <summary>False says that an unchanged currency is only the default that was read, and no choice.</summary>
    public bool? CurrencyChosen { get; init; }

    /// <summary>The languages of the shop's pages, with the main one first.</summary>
    public IReadOnlyList<string>? Languages { get; init; }

    /// <summary>All exchange rates of other currencies to the base currency.</summary>
    public IReadOnlyList<CurrencyRate>? Rates { get; init; }

    /// <summary>The names of all custom events that are counted per customer.</summary>
    public IReadOnlyList<string>? Events { get; init; }

    /// <summary>Whether the day and month of birth are stored. False also deletes them.</summary>
    public bool? StoreBirthdays { get; init; }

    /// <summary>Whether names, addresses and phone numbers are stored. False also deletes them.</summary>
    public bool? StoreContacts { get; init; }

    /// <summary>The address of an order in the shop's admin pages, with {id} for its number.</summary>
    public string? OrderUrl { get; init; }

    /// <summary>The address of a customer in the shop's admin pages, with {id} for their id.</summary>
    public string? CustomerUrl { get; init; }

    /// <summary>Whether the catalogue's prices include tax.</summary>
    public bool? PricesIncludeTax { get; init; }

    /// <summary>The default tax rate, such as 0.19 for 19%.</summary>
    public decimal? TaxRate { get; init; }

    public ShopDescription ApplyTo(ShopDescription shop)
    {
        var isNewCurrency = (BaseCurrency ?? shop.BaseCurrency) != shop.BaseCurrency;
        var rates = Rates ?? shop.Rates;
        var areOldRates = rates.Select(one => (one.Currency, one.From, one.Rate))
            .SequenceEqual(shop.Rates.Select(one => (one.Currency, one.From, one.Rate)));
        return new()
        {
            Name = Name ?? shop.Name,
            Country = Country ?? shop.Country,
            TimeZone = TimeZone ?? shop.TimeZone,
            BaseCurrency = BaseCurrency ?? shop.BaseCurrency,
            CurrencyChosen = shop.CurrencyChosen || isNewCurrency
                || (BaseCurrency is not null && CurrencyChosen != false),
            Languages = Languages ?? shop.Languages,
            Rates = isNewCurrency && areOldRates ? Rebase(rates, shop.BaseCurrency, BaseCurrency!) : rates,
            Events = Events ?? shop.Events,
            StoreBirthdays = StoreBirthdays ?? shop.StoreBirthdays,
            StoreContacts = StoreContacts ?? shop.StoreContacts,
            OrderUrl = OrderUrl ?? shop.OrderUrl,
            CustomerUrl = CustomerUrl ?? shop.CustomerUrl,
            PricesIncludeTax = PricesIncludeTax ?? shop.PricesIncludeTax,
            TaxRate = TaxRate ?? shop.TaxRate,
        };
    }

    // Rates that include the new currency are in the old one. Any others were entered for the new one.
    private static IReadOnlyList<CurrencyRate> Rebase(IReadOnlyList<CurrencyRate> rates, string old, string next)
    {
        var byCurrency = rates.Where(one => !one.Currency.Equals(old, StringComparison.OrdinalIgnoreCase))
            .Append(new() { Currency = old, Rate = 1 })
            .OrderBy(one => one.From).ToLookup(one => one.Currency.ToUpperInvariant());
        return !byCurrency.Contains(next) ? rates :
        [
            .. from own in byCurrency
               where own.Key != next
               from day in own.Concat(byCurrency[next]).Select(one => one.From).Distinct()
               let rate = own.LastOrDefault(one => one.From <= day)?.Rate
                   / (byCurrency[next].LastOrDefault(one => one.From <= day) ?? byCurrency[next].First()).Rate
               where rate is not null
               select new CurrencyRate { Currency = own.Key, From = day, Rate = decimal.Round(rate.Value, 10) },
        ];
    }
}

using System.Text.Json.Serialization;

namespace Ecom.Api.Ingestion;

/// <summary>The shop's settings.</summary>
public sealed record ShopDescription
{
    /// <summary>The currency of a shop that has not chosen one.</summary>
    public const string DefaultCurrency = "GBP";

    /// <summary>The shop's display name.</summary>
    public string Name { get; init; } = "";

    /// <summary>The ISO 3166 code of the shop's main market.</summary>
    public string Country { get; init; } = "";

    /// <summary>The IANA name of the shop's time zone, for example "Europe/Berlin".</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>ISO 4217 code of the currency that all amounts are converted to.</summary>
    public string BaseCurrency { get; init; } = DefaultCurrency;

    /// <summary>False until someone has chosen the currency. The first choice corrects earlier amounts.</summary>
    public bool CurrencyChosen { get; init; }

    /// <summary>The languages of the shop's pages, with the main one first.</summary>
    public IReadOnlyList<string> Languages { get; init; } = [];

    /// <summary>The exchange rates of other currencies to the base currency.</summary>
    public IReadOnlyList<CurrencyRate> Rates { get; init; } = [];

    /// <summary>The names of the custom events that are counted per customer.</summary>
    public IReadOnlyList<string> Events { get; init; } = [];

    /// <summary>Whether the day and month of birth are stored. It is off until set.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? StoreBirthdays { get; init; }

    /// <summary>Whether names, addresses and phone numbers are stored. False also deletes them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? StoreContacts { get; init; }

    /// <summary>The address of an order in the shop's admin pages, with {id} for its number.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OrderUrl { get; init; }

    /// <summary>The address of a customer in the shop's admin pages, with {id} for their id.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CustomerUrl { get; init; }

    /// <summary>Whether the catalogue's prices include tax.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? PricesIncludeTax { get; init; }

    /// <summary>The default tax rate, such as 0.19 for 19%.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public decimal? TaxRate { get; init; }
}

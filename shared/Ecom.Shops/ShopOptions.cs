using System.Text.RegularExpressions;
using Ecom.Api;
using Ecom.Api.Ingestion;
using Ecom.Shops.Tables;
using Microsoft.Extensions.Options;

namespace Ecom.Shops;

/// <summary>
/// The <c>Shop</c> configuration section. It is the same for all services and is validated at startup.
/// </summary>
public sealed partial class ShopOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Shop";

    private const int MaxNameLength = 100;
    private const int MaxEvents = 20;
    private const int MaxUrlLength = 500;

    private bool _isCurrencyChosen;

    /// <summary>
    /// A JSON file with these settings, whose changes ingestion stores within two seconds. <c>./ecom up</c> sets it.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>The shop's name.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The ISO 3166 code of the main country, such as <c>DE</c>. Its public holidays count in forecasts.
    /// </summary>
    public string Country { get; init; } = "";

    /// <summary>The IANA name of the shop's time zone, such as <c>Europe/Berlin</c>.</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>
    /// The ISO 4217 code of the currency that all amounts are converted to. The first choice corrects earlier amounts.
    /// </summary>
    public string BaseCurrency { get; set; } = ShopDescription.DefaultCurrency;

    /// <summary>Whether someone has set the currency, so that it is not only the default.</summary>
    public bool IsCurrencyChosen => _isCurrencyChosen;

    /// <summary>The languages of the shop's pages, the main one first, such as <c>de</c> or <c>de-AT</c>.</summary>
    public IReadOnlyList<string> Languages { get; init; } = [];

    /// <summary>
    /// Exchange rates. Each item has a <c>Currency</c>, a <c>Rate</c> in base currency for one unit, and optionally a
    /// first day, <c>From</c>. Without rates, only the base currency is accepted.
    /// </summary>
    public IReadOnlyList<CurrencyRate> Rates { get; init; } = [];

    /// <summary>Up to 20 custom events that features and fraud rules count for each customer.</summary>
    public IReadOnlyList<string> Events { get; init; } = [];

    /// <summary>
    /// With <c>true</c>, the day and month of birth are stored for birthday audiences. With <c>false</c>, they are
    /// deleted from profiles.
    /// </summary>
    public bool? StoreBirthdays { get; init; }

    /// <summary>With <c>true</c>, contact details are stored. With <c>false</c>, they are deleted.</summary>
    public bool? StoreContacts { get; init; }

    /// <summary>The address of an order in your shop's admin pages, with <c>{id}</c> for its number.</summary>
    public string? OrderUrl { get; init; }

    /// <summary>The address of a customer there, with <c>{id}</c> for their id.</summary>
    public string? CustomerUrl { get; init; }

    /// <summary>Whether the catalogue's prices include tax. Without it, this is inferred from orders.</summary>
    public bool? PricesIncludeTax { get; init; }

    /// <summary>
    /// The tax rate of orders and products that state none, such as <c>0.19</c>. It needs <c>Shop:PricesIncludeTax</c>.
    /// </summary>
    public decimal? TaxRate { get; init; }

    /// <summary>Sets the currency as a choice. Null leaves it as it is.</summary>
    public void ChooseCurrency(string? code) =>
        (BaseCurrency, _isCurrencyChosen) = (code ?? BaseCurrency, _isCurrencyChosen || code is not null);

    /// <summary>Returns each invalid field with advice on how to fix it.</summary>
    public IEnumerable<(string Field, string Problem)> Problems()
    {
        if (Currencies.MinorDigits(BaseCurrency) is null)
        {
            yield return (
                nameof(BaseCurrency),
                $"\"{BaseCurrency}\" is not a currency. Write an ISO 4217 code such as EUR.");
        }

        if (!TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone, out var zone) || !zone.HasIanaId)
        {
            yield return (
                nameof(TimeZone),
                $"\"{TimeZone}\" is not a time zone that this system knows. Write an IANA "
                + "name such as Europe/Berlin, or UTC. If the name is right, install the system's time zones (package "
                + "tzdata).");
        }

        if (Country.Length > 0 && Countries.Code(Country) != Country)
        {
            yield return (nameof(Country), $"\"{Country}\" is not a country code. Write two capital letters"
                + $"{(Countries.Code(Country) is { } code ? $": {code}" : ", such as DE")}.");
        }

        if (Name.Length > MaxNameLength || Name.Any(char.IsControl))
        {
            yield return (nameof(Name), $"At most {MaxNameLength} characters, on one line.");
        }

        if (TaxRate is < 0 or >= 1 || (TaxRate is not null && PricesIncludeTax is null))
        {
            yield return (nameof(TaxRate), "Write a share below 1, such as 0.19, and say whether prices include tax.");
        }

        foreach (var problem in ValidateLists().Concat(ValidateLinks()))
        {
            yield return problem;
        }
    }

    private IEnumerable<(string Field, string Problem)> ValidateLinks() =>
        from link in new[] { (Field: nameof(OrderUrl), Url: OrderUrl), (Field: nameof(CustomerUrl), Url: CustomerUrl) }
        where link.Url is { Length: > 0 } url && (url.Length > MaxUrlLength || !LinkTemplate().IsMatch(url))
        select (link.Field, $"Write an address of up to {MaxUrlLength} characters that starts with https:// or http:// "
            + "and has {id} after the host, such as https://shop.example/admin/{id}.");

    private IEnumerable<(string Field, string Problem)> ValidateLists()
    {
        if (Languages.FirstOrDefault(language => !Language().IsMatch(language)) is { } wrong)
        {
            yield return (nameof(Languages), $"\"{wrong}\" is not a language. Write a code such as de or de-AT.");
        }

        if (Events.Count > MaxEvents || Events.Any(name => name.Length is 0 or > MaxNameLength || name.Contains('\0'))
            || Events.Distinct(StringComparer.OrdinalIgnoreCase).Count() < Events.Count)
        {
            yield return (
                nameof(Events),
                $"At most {MaxEvents} different names of events, of 1 to {MaxNameLength} characters.");
        }

        if (Rates.FirstOrDefault(rate => Currencies.MinorDigits(rate.Currency) is null || rate.Rate <= 0) is { } row)
        {
            yield return (
                nameof(Rates),
                $"\"{row.Currency}\" at {row.Rate} is not a rate. Write an ISO 4217 code, and how "
                + "much of the base currency one unit is worth.");
        }
    }

    [GeneratedRegex(@"^https?://[^\s/?#@{}\\]+[/?#][^\s{}\p{C}]*\{id\}[^\s{}\p{C}]*\z")]
    private static partial Regex LinkTemplate();

    [GeneratedRegex(@"^[a-z]{2,3}(-[A-Z][a-z]{3})?(-([A-Z]{2}|[0-9]{3}))?\z")]
    private static partial Regex Language();

    /// <summary>Validates the options and explains how to fix each error.</summary>
    public sealed class Validator : IValidateOptions<ShopOptions>
    {
        public ValidateOptionsResult Validate(string? name, ShopOptions options) =>
            options.Problems().ToArray() is { Length: > 0 } problems
                ? ValidateOptionsResult.Fail(problems.Select(problem =>
                    $"Shop:{problem.Field} (in the environment: Shop__{problem.Field}): {problem.Problem}"))
                : ValidateOptionsResult.Success;
    }
}

using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Reads currencies and amounts of an event.</summary>
internal sealed class MoneyReader(MoneyConverter converter, Shop? shop = null)
{
    /// <summary>The shop's current tax settings, or null if it has none.</summary>
    public TaxSettings? TaxSettings => shop?.Description is { PricesIncludeTax: { } isIncluded } settings
        ? new() { PricesIncludeTax = isIncluded, Rate = settings.TaxRate }
        : null;

    /// <summary>Returns null if the shop has chosen its currency. Call it before reading the amounts.</summary>
    public static DefaultCurrency? FindDefault(Shop? shop, Fields fields) =>
        shop is null or { Description.IsCurrencyChosen: true } ? null
        : Fields.ToText(fields.Value("currency"))?.ToUpperInvariant() is ShopDescription.DefaultCurrency
            ? DefaultCurrency.Named
        : DefaultCurrency.Assumed;

    /// <summary>
    /// Returns the event's currency (by default the base currency) with the day's rate, or null if it is unknown or has
    /// no rate.
    /// </summary>
    public EventCurrency? Currency(Fields fields, DateTimeOffset at)
    {
        var code = fields.Text("currency")?.ToUpperInvariant() ?? converter.BaseCurrency;
        if (Currencies.MinorDigits(code) is null)
        {
            fields.Fail(Reasons.CurrencyUnknown, "currency");
            return null;
        }

        if (converter.Rate(code, at) is not { } rate)
        {
            fields.Fail(
                Reasons.NoRate,
                "currency",
                $"no rate from {code} to {converter.BaseCurrency}; set Ingestion:Rates or Ingestion:BaseCurrency");
            return null;
        }

        return new EventCurrency(code, rate);
    }

    /// <summary>Returns the currency of an event that can wait for its rate, which is 0 until then.</summary>
    public EventCurrency? CurrencyOrWait(Fields fields, DateTimeOffset at)
    {
        if (fields.Text("currency")?.ToUpperInvariant() is not { } code || Currencies.MinorDigits(code) is null
            || converter.Rate(code, at) is not null)
        {
            return Currency(fields, at);
        }

        fields.Errors.WaitForRate(code, new Rejection(
            Reasons.NoRate,
            $"{fields.Path}.currency",
            $"no rate from {code} to {converter.BaseCurrency}; the event is applied when the shop has one"));
        return new EventCurrency(code, 0);
    }

    /// <summary>
    /// Reads a descriptive price. Returns null if it is absent or zero, which shops send for an unknown price.
    /// </summary>
    public Money? Price(Fields fields, string name, DateTimeOffset at)
    {
        if (fields.Number(name) is not { } price || price == 0)
        {
            return null;
        }

        if (price < 0)
        {
            fields.Fail(Reasons.PriceNotPositive, name);
            return null;
        }

        return Currency(fields, at) is { } currency ? Amount(fields, name, price, currency) : null;
    }

    /// <summary>
    /// Reads a required amount that must not be negative, or must be above zero if <paramref name="positive"/> is set.
    /// </summary>
    public Money? Required(Fields fields, string name, EventCurrency currency, bool positive)
    {
        if (fields.Number(name) is not { } amount)
        {
            fields.Fail(Reasons.AmountMissing, name);
            return null;
        }

        if (amount < 0 || (positive && amount == 0))
        {
            fields.Fail(Reasons.AmountNotPositive, name);
            return null;
        }

        return Amount(fields, name, amount, currency);
    }

    /// <summary>An amount of 0 or more; null if it is absent, or invalid and reported as ignored.</summary>
    public Money? Optional(Fields fields, string name, EventCurrency currency) =>
        fields.IsMissing(name) ? null : Required(fields.Lenient, name, currency, positive: false);

    /// <summary>Combines an amount in minor units with its value in the base currency.</summary>
    public Money FromMinor(long minor, EventCurrency currency) =>
        converter.ToMoney(minor, currency.Code, currency.Rate);

    private Money? Amount(Fields fields, string name, decimal major, EventCurrency currency)
    {
        if (MoneyConverter.ToMinor(major, currency.Code) is { } minor)
        {
            return FromMinor(minor, currency);
        }

        fields.Fail(Reasons.AmountTooLarge, name);
        return null;
    }
}

/// <summary>A currency and its exchange rate on the day of an event.</summary>
/// <param name="Code">ISO 4217.</param>
/// <param name="Rate">Units of the base currency for one unit.</param>
internal readonly record struct EventCurrency(string Code, decimal Rate);

using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Forecasting.Suppliers;

/// <summary>Converts between the minor units of a currency and those of the base currency.</summary>
/// <param name="Currency">The ISO 4217 code.</param>
/// <param name="MinorRate">Minor units of the base currency for one minor unit of this one.</param>
internal sealed record ExchangeRate(string Currency, decimal MinorRate)
{
    /// <summary>A SQL table of the rates that <see cref="ToArrays"/> returns.</summary>
    public const string Table = "unnest(@currencies::text[], @rates::numeric[]) as rates (code, rate)";

    /// <summary>Returns the shop's rate at a time, or null if there is none. A null currency is the shop's.</summary>
    public static ExchangeRate? Find(Shop shop, string? currency, DateTimeOffset at)
    {
        currency ??= shop.BaseCurrency;
        return shop.FindMinorRate(currency, at) is { } rate ? new(currency, rate) : null;
    }

    /// <summary>Returns the rate of the day on which an order was placed.</summary>
    public static ExchangeRate Of(Purchase order) => new(order.Currency, order.MinorRate);

    /// <summary>Returns all rates at a time, including that of the base currency.</summary>
    public static (string[] Currencies, decimal[] Rates) ToArrays(Shop shop, DateTimeOffset at)
    {
        var all = shop.Description.Rates.Select(one => one.Currency).Append(shop.BaseCurrency).Distinct()
            .Select(currency => Find(shop, currency, at)).OfType<ExchangeRate>().ToArray();
        return ([.. all.Select(one => one.Currency)], [.. all.Select(one => one.MinorRate)]);
    }

    public static string ExplainMissing(string? currency) => Currencies.MinorDigits(currency ?? "") is null
        ? "Use an ISO 4217 code such as USD."
        : $"The shop has no exchange rate for {currency}. An administrator can add one in the shop's settings.";

    public static int GetDigits(string currency) => Currencies.MinorDigits(currency) ?? 2;

    /// <summary>Returns the minor units in one unit of a currency.</summary>
    public static decimal GetScale(string currency) => (decimal)Math.Pow(10, GetDigits(currency));

    public long? ToBase(long? amount) => Round(amount * MinorRate);

    public long? FromBase(long? amount) => Round(amount / MinorRate);

    private static long? Round(decimal? amount) =>
        amount is { } known ? long.CreateSaturating(Math.Round(known, MidpointRounding.AwayFromZero)) : null;
}

using Ecom.Api;
using Ecom.Contracts;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Cleaning;

/// <summary>
/// Converts amounts in major units to <see cref="Money"/> in minor units of their own currency and of the base
/// currency.
/// </summary>
internal sealed class MoneyConverter
{
    // A larger amount is an error, and sums of such amounts could overflow 64 bits.
    private const decimal MaxMinorAmount = 1e13m;

    private static readonly decimal[] _powers = [1m, 10m, 100m, 1_000m, 10_000m];

    private volatile Table _table;

    public MoneyConverter(string baseCurrency, IEnumerable<CurrencyRate> rates) =>
        _table = new Table(baseCurrency, rates);

    /// <summary>The shop's base currency.</summary>
    public string BaseCurrency => _table.BaseCurrency;

    /// <summary>Returns the first day on which each currency can be converted.</summary>
    public IReadOnlyDictionary<string, DateOnly> GetFirstDays()
    {
        var table = _table;
        var days = table.Rates.ToDictionary(rates => rates.Key, rates => rates.Value[^1].From);
        days[table.BaseCurrency] = DateOnly.MinValue;
        return days;
    }

    /// <summary>Replaces the base currency and the rates.</summary>
    public void Change(string baseCurrency, IEnumerable<CurrencyRate> rates) => _table = new Table(baseCurrency, rates);

    /// <summary>
    /// Returns the units of the base currency per unit of <paramref name="currency"/> on a day, or null if no rate is
    /// configured.
    /// </summary>
    public decimal? Rate(string currency, DateTimeOffset at)
    {
        var table = _table;
        if (currency == table.BaseCurrency)
        {
            return 1m;
        }

        if (!table.Rates.TryGetValue(currency, out var rates))
        {
            return null;
        }

        var day = DateOnly.FromDateTime(at.UtcDateTime);
        foreach (var (from, rate) in rates)
        {
            if (from <= day)
            {
                return rate;
            }
        }

        return null;
    }

    /// <summary>
    /// Converts an amount to minor units, rounding half to even. Returns null if it is implausibly large.
    /// </summary>
    public static long? ToMinor(decimal major, string currency)
    {
        if (Math.Abs(major) > MaxMinorAmount)
        {
            return null;
        }

        var minor = decimal.Round(major * _powers[Currencies.MinorDigits(currency) ?? 2], MidpointRounding.ToEven);
        return Math.Abs(minor) > MaxMinorAmount ? null : (long)minor;
    }

    /// <summary>
    /// Combines an amount with its value in the base currency. The caller must have validated the currency and the
    /// rate.
    /// </summary>
    public Money ToMoney(long minor, string currency, decimal rate)
    {
        var table = _table;
        var digits = Currencies.MinorDigits(currency) ?? 2;
        var inBase = minor * rate * _powers[table.BaseDigits] / _powers[digits];
        return new Money
        {
            Amount = minor,
            Currency = currency,
            BaseAmount = (long)decimal.Round(inBase, MidpointRounding.ToEven),
            BaseCurrency = table.BaseCurrency,
        };
    }

    private sealed class Table(string baseCurrency, IEnumerable<CurrencyRate> rates)
    {
        public string BaseCurrency { get; } = baseCurrency;

        public int BaseDigits { get; } = Currencies.MinorDigits(baseCurrency)
            ?? throw new ArgumentException($"Not an ISO 4217 code: {baseCurrency}", nameof(baseCurrency));

        public Dictionary<string, (DateOnly From, decimal Rate)[]> Rates { get; } = rates
            .GroupBy(rate => rate.Currency, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(
                group => group.Key.ToUpperInvariant(),
                group => group.OrderByDescending(rate => rate.From).Select(rate => (rate.From, rate.Rate)).ToArray());
    }
}

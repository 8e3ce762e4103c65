using System.Globalization;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Features;

/// <summary>Formats numbers, amounts and durations for reason texts.</summary>
internal static class ReasonFormat
{
    private const double Minute = 60;
    private const double Hour = 3_600;
    private const double Day = 86_400;

    public static string Number(double value) =>
        double.IsFinite(value) ? value.ToString("#,0.##", CultureInfo.InvariantCulture) : "unknown";

    /// <summary>Formats an amount with its currency, such as "1,200 GBP" or "4.50 GBP".</summary>
    /// <param name="minor">The amount in minor units.</param>
    /// <param name="currency">The ISO 4217 code.</param>
    public static string Money(double minor, string currency)
    {
        if (!double.IsFinite(minor))
        {
            return "unknown";
        }

        var digits = Currencies.MinorDigits(currency) ?? 2;
        var amount = Math.Round(minor.ToDecimal() / (decimal)Math.Pow(10, digits), digits);
        var format = amount == Math.Truncate(amount) ? "N0" : $"N{digits}";
        return $"{amount.ToString(format, CultureInfo.InvariantCulture)} {currency}";
    }

    /// <summary>Returns whether a feature is an amount of money in minor units.</summary>
    public static bool IsMoney(string feature) =>
        feature == "amount" || (feature.Contains("_amount", StringComparison.Ordinal) && !feature.EndsWith(')'));

    /// <summary>Formats a duration in minutes, hours or days.</summary>
    public static string Duration(double seconds) => Math.Abs(seconds) switch
    {
        >= Day => WithUnit(seconds / Day, "day"),
        >= Hour => WithUnit(seconds / Hour, "hour"),
        _ => WithUnit(seconds / Minute, "minute"),
    };

    /// <summary>Formats the window in a feature name: "1h" becomes "in the last hour".</summary>
    public static string Window(string window)
    {
        var (count, unit) = (window[..^1], window[^1] switch { 'm' => "minute", 'h' => "hour", _ => "day" });
        return window == "365d" ? "in the last year"
            : count == "1" ? $"in the last {unit}"
            : $"in the last {count} {unit}s";
    }

    public static string Capitalize(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    private static string WithUnit(double count, string unit)
    {
        var shown = count.ToString(count < 10 ? "0.#" : "#,0", CultureInfo.InvariantCulture);
        return shown == "1" ? $"1 {unit}" : $"{shown} {unit}s";
    }
}

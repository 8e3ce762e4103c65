using System.Globalization;
using Ecom.Shops;

namespace Ecom.Console.Layout;

/// <summary>
/// Formats numbers and times for the pages: UTC, a decimal point, and thin spaces between groups of three digits.
/// </summary>
internal static class Show
{
    private static readonly NumberFormatInfo _grouped = new() { NumberGroupSeparator = "\u2009" };

    public static string Count(long? value) => value?.ToString("N0", _grouped) ?? "–";

    public static string Rate(double? perSecond) => perSecond switch
    {
        null => "–",
        < 10 => perSecond.Value.ToString("0.0", CultureInfo.InvariantCulture),
        _ => perSecond.Value.ToString("N0", _grouped),
    };

    /// <summary>Formats an amount with its currency, such as "1 200 GBP" or "4.50 GBP".</summary>
    /// <param name="minor">The amount in minor units of the shop's currency.</param>
    /// <param name="shop">The shop.</param>
    public static string Money(long minor, Shop shop)
    {
        var amount = minor / (decimal)Math.Pow(10, shop.MinorDigits);
        var digits = amount == decimal.Truncate(amount) ? 0 : shop.MinorDigits;
        return $"{amount.ToString($"N{digits}", _grouped)} {shop.BaseCurrency}";
    }

    /// <summary>Formats a fraction as a percentage without decimals.</summary>
    public static string Percent(double? share) =>
        share is { } known ? Invariant($"{100 * known:0}\u2009%") : "–";

    public static string Duration(long microseconds) => microseconds switch
    {
        < 1_000 => Invariant($"{microseconds} µs"),
        < 10_000 => Invariant($"{microseconds / 1_000.0:0.00} ms"),
        < 1_000_000 => Invariant($"{microseconds / 1_000.0:0.0} ms"),
        < 60_000_000 => Invariant($"{microseconds / 1_000_000.0:0.00} s"),
        _ => Invariant($"{microseconds / 60_000_000.0:0.0} min"),
    };

    public static string Seconds(double seconds) => Duration((long)(seconds * 1_000_000));

    public static string Time(DateTimeOffset at) => at.UtcDateTime.ToString("HH:mm:ss", CultureInfo.InvariantCulture);

    public static string DateAndTime(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture);

    /// <summary>Removes the common prefix from a service name: "ecom-feature-store" becomes "feature-store".</summary>
    public static string Service(string name) =>
        name.StartsWith("ecom-", StringComparison.Ordinal) ? name["ecom-".Length..] : name;

    /// <summary>Formats a number for SVG.</summary>
    public static string Svg(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}

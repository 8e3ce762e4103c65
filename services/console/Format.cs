using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Console;

/// <summary>Formats values in the reader's locale, with the shop's currency and time zone.</summary>
public sealed partial class Format(Shop shop, TimeProvider clock)
{
    /// <summary>Stands for a value that is not known.</summary>
    public const string None = "–";

    private static readonly CultureInfo _culture = CultureInfo.InvariantCulture;

    public string Currency => shop.BaseCurrency;

    public DateOnly Today => shop.GetDay(clock.GetUtcNow());

    private static Locale Locale => Locale.Current;

    public static string Count(double? value) => value?.ToString("N0", Locale.Numbers) ?? None;

    /// <summary>Formats a count with its noun, such as "1 order" or "1,200 orders".</summary>
    public static string Count(long value, string noun, string? plural = null) =>
        $"{Count(value)} {(value == 1 ? noun : plural ?? $"{noun}s")}";

    public static string Number(double? value, int digits = 1) =>
        value?.ToString($"N{digits}", Locale.Numbers) ?? None;

    public static string Percent(double? share, int digits = 0) =>
        share is { } known ? Locale.Percent(known, $"N{digits}") : None;

    public static string Day(DateOnly? day) => day?.ToString(Locale.DayPattern, _culture) ?? None;

    public static string DayAndMonth(DateOnly? day) => day?.ToString(Locale.DayAndMonthPattern, _culture) ?? None;

    public static string Month(DateOnly? day) => day?.ToString(Locale.MonthPattern, _culture) ?? None;

    public static string Exact(double? value) => value?.ToString("#,0.##########", Locale.Numbers) ?? None;

    public static string Duration(TimeSpan? duration) => duration switch
    {
        null => None,
        { TotalMilliseconds: < 10 and var value } => $"{Number(value, 2)} ms",
        { TotalMilliseconds: < 1_000 and var value } => $"{Count(value)} ms",
        { TotalSeconds: < 60 and var value } => $"{Number(value)} s",
        { TotalMinutes: < 60 and var value } => $"{Count(value)} min",
        { TotalHours: < 48 and var value } => $"{Count(value)} h",
        { TotalDays: var value } => $"{Count(value)} days",
    };

    /// <summary>Turns a name such as "leadTimeDays" or "sold_out" into "Lead time days" or "Sold out".</summary>
    public static string Words(string? name) =>
        WordBoundary().Replace(name ?? "", " ").Trim().ToLowerInvariant() is [var first, .. var rest]
            ? char.ToUpperInvariant(first) + rest
            : None;

    /// <summary>Formats minor units, such as "£1,200.50" or "CHF 4.50". The default currency is the shop's.</summary>
    public string Money(double? minor, string? currency = null) =>
        minor is { } amount ? Locale.Money(amount, currency ?? Currency) : None;

    /// <summary>Adds the shop's currency to a number that is already text.</summary>
    /// <summary>Formats an amount that is given in major units.</summary>
    public string Major(decimal amount, string? currency) =>
        Money((double)amount * Math.Pow(10, GetDigits(currency)), currency);

    public string AddCurrency(string number) => Locale.AddCurrency(number, Currency);

    public decimal ToMajor(double minor, string? currency = null) =>
        (decimal)Math.Round(minor) / (decimal)Math.Pow(10, GetDigits(currency));

    public long ToMinor(decimal major, string? currency = null) =>
        (long)Math.Round(major * (decimal)Math.Pow(10, GetDigits(currency)), MidpointRounding.AwayFromZero);

    public int GetDigits(string? currency = null) => Currencies.MinorDigits(currency ?? Currency) ?? 2;

    public DateTimeOffset ToLocal(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, shop.TimeZone);

    public DateOnly GetDay(DateTimeOffset at) => DateOnly.FromDateTime(ToLocal(at).DateTime);

    /// <summary>Returns the instant at which a day of the shop begins.</summary>
    public DateTimeOffset GetStart(DateOnly day) =>
        new(day, TimeOnly.MinValue, shop.TimeZone.GetUtcOffset(day.ToDateTime(TimeOnly.MinValue)));

    /// <summary>Formats an instant, such as "3 Mar 2026, 14:05". The pattern's day follows the locale.</summary>
    public string Time(DateTimeOffset? at, string pattern = "d MMM yyyy, HH:mm") =>
        at is { } known ? ToLocal(known).ToString(Localize(pattern), _culture) : None;

    /// <summary>Formats an instant relative to now, such as "5 min ago" or "in 3 h".</summary>
    public string Ago(DateTimeOffset? at) => (clock.GetUtcNow() - at) switch
    {
        null => None,
        { TotalMinutes: > -1 and < 1 } => "just now",
        { Days: >= 2 } past => $"{Count(past.Days)} days ago",
        { Ticks: > 0 } past => $"{Duration(past)} ago",
        { } future => $"in {Duration(-future)}",
    };

    /// <summary>Formats a value according to its type.</summary>
    public string Any(object? value) => value switch
    {
        null or "" => None,
        DateTimeOffset at => Time(at),
        DateOnly day => Day(day),
        TimeSpan duration => Duration(duration),
        bool flag => flag ? "Yes" : "No",
        int or long or float or double or decimal => string.Create(Locale.Numbers, $"{value:#,0.##}"),
        _ => Convert.ToString(value, _culture) ?? None,
    };

    private static string Localize(string pattern) => pattern.Contains("yyyy", StringComparison.Ordinal)
        ? pattern.Replace(Locale.Default.DayPattern, Locale.DayPattern, StringComparison.Ordinal)
        : pattern.Replace(Locale.Default.DayAndMonthPattern, Locale.DayAndMonthPattern, StringComparison.Ordinal);

    [GeneratedRegex(@"[_.\-]+|(?<=[a-z])(?=[A-Z0-9])")]
    private static partial Regex WordBoundary();
}

using System.Buffers;
using System.Globalization;

namespace Ecom.Import.Tables;

/// <summary>The order of day and month in a date such as 05/03/2026.</summary>
public enum DateOrder
{
    DayFirst,
    MonthFirst,
}

/// <summary>
/// Parses times: ISO 8601, 05.03.2026 10:15, 3/5/26 9:05 PM, Unix time in seconds or smaller units, spreadsheet serial
/// dates, and dates with month names.
/// </summary>
public static class TimeText
{
    private const long Million = 1_000_000;
    private const int FirstSerialDay = 20_000;
    private const int LastSerialDay = 80_000;
    private static readonly SearchValues<char> _digitsAndPoint = SearchValues.Create("0123456789.");

    private static readonly TimeZoneInfo _elsewhere =
        TimeZoneInfo.CreateCustomTimeZone("elsewhere", TimeSpan.FromHours(5), null, null);

    /// <param name="text">The field.</param>
    /// <param name="order">The order of day and month in numeric dates.</param>
    /// <param name="zone">The time zone of times without one.</param>
    /// <param name="time">The time.</param>
    public static bool TryRead(ReadOnlySpan<char> text, DateOrder order, TimeZoneInfo zone, out DateTimeOffset time)
    {
        time = default;
        text = text.Trim();
        if (DateNumbers.TryRead(text, out var numbers, out var rest))
        {
            return numbers.ToDate(order) is { } date && ClockText.TryRead(rest, out var clock, out var zoneText)
                && TryApplyZone(date + clock, zoneText, zone, out time);
        }

        if (text.IsEmpty || !text.ContainsAnyExcept(_digitsAndPoint))
        {
            return TryReadNumeric(text, zone, out time);
        }

        return (MonthNames.TryRead(text, out var day, out rest) && ClockText.TryRead(rest, out var hours, out var named)
                && TryApplyZone(day + hours, named, zone, out time))
            || TryReadNamed(text, zone, out time);
    }

    /// <summary>Returns whether the text includes a time zone.</summary>
    public static bool HasZone(ReadOnlySpan<char> text) =>
        DateNumbers.TryRead(text.Trim(), out _, out var rest)
            ? ClockText.TryRead(rest, out _, out var zoneText) && !zoneText.IsEmpty
            : TryRead(text, DateOrder.DayFirst, TimeZoneInfo.Utc, out var here)
                && TryRead(text, DateOrder.DayFirst, _elsewhere, out var there) && here == there;

    private static bool TryApplyZone(
        DateTime local, ReadOnlySpan<char> zoneText, TimeZoneInfo zone, out DateTimeOffset time)
    {
        time = default;
        if (!ClockText.TryReadOffset(zoneText, out var by))
        {
            // IST is India's time, except in the two other countries that use this name.
            var isOwn = zoneText.IsEmpty || (zoneText is "IST" && zone.Id is "Europe/Dublin" or "Asia/Jerusalem");
            var named = isOwn ? zone : ZoneNames.Find(zoneText);
            if (named is null)
            {
                return false;
            }

            by = named.GetUtcOffset(local);
        }

        var isValid = local.Ticks - by.Ticks is > 0 and < 3_155_378_975_999_999_999 && by.Duration().TotalHours <= 14;
        time = isValid ? new DateTimeOffset(local, by).ToUniversalTime() : default;
        return isValid;
    }

    // Parses 20260311, 20260311091502, Unix time from seconds to nanoseconds, and spreadsheet serial dates.
    private static bool TryReadNumeric(ReadOnlySpan<char> text, TimeZoneInfo zone, out DateTimeOffset time)
    {
        time = default;
        if (text.StartsWith("20") || text.StartsWith("19"))
        {
            var form = text.Length switch { 8 => "yyyyMMdd", 12 => "yyyyMMddHHmm", 14 => "yyyyMMddHHmmss", _ => null };
            if (form is not null && DateTime.TryParseExact(
                text, form, CultureInfo.InvariantCulture, DateTimeStyles.None, out var written))
            {
                return TryApplyZone(written, default, zone, out time);
            }
        }

        if (!decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count))
        {
            return false;
        }

        if (count is >= FirstSerialDay and <= LastSerialDay)
        {
            return TryApplyZone(DateTime.FromOADate((double)count), default, zone, out time);
        }

        var point = text.IndexOf('.');
        var ticks = (point < 0 ? text.Length : point) switch
        {
            9 or 10 => 10 * Million,
            12 or 13 => 10_000,
            15 or 16 => 10,
            18 or 19 => 0.01m,
            _ => 0,
        };
        time = ticks == 0 ? default : DateTimeOffset.UnixEpoch.AddTicks((long)(count * ticks));
        return ticks != 0;
    }

    private static bool TryReadNamed(ReadOnlySpan<char> text, TimeZoneInfo zone, out DateTimeOffset time)
    {
        time = default;
        // Require a word, or "10:15 PM" alone would be parsed as a time today.
        return HasWord(text)
            && DateTime.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal, out var named)
            && TryApplyZone(
                named, named.Kind == DateTimeKind.Utc ? "UTC" : default(ReadOnlySpan<char>), zone, out time);
    }

    private static bool HasWord(ReadOnlySpan<char> text)
    {
        var letters = 0;
        foreach (var letter in text)
        {
            letters = char.IsAsciiLetter(letter) ? letters + 1 : 0;
            if (letters == 3)
            {
                return true;
            }
        }

        return false;
    }
}

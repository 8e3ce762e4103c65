using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Ingestion.Cleaning;

/// <summary>
/// Parses ISO 8601 times (calendar, week or ordinal dates, with or without separators) and Unix timestamps.
/// </summary>
internal static partial class TimeText
{
    private const int DaysInWeek = 7;

    /// <summary>
    /// Parses a cleaned text as an instant, assuming UTC if it has no offset. Returns null if it is not a time.
    /// </summary>
    public static DateTimeOffset? Parse(string? text)
    {
        if (text is not null && UnixTimePattern().Match(text) is { Success: true } unix)
        {
            var ticks = decimal.Parse(text, CultureInfo.InvariantCulture) * (
                unix.Groups["seconds"].Success ? TimeSpan.TicksPerSecond
                : unix.Groups["milliseconds"].Success ? TimeSpan.TicksPerMillisecond
                : TimeSpan.TicksPerMicrosecond);
            return DateTimeOffset.UnixEpoch.AddTicks((long)ticks);
        }

        return ParseIso(text);
    }

    private static DateTimeOffset? ParseIso(string? text)
    {
        if (text is null || IsoPattern().Match(text) is not { Success: true } found || ParseDate(found) is not { } day)
        {
            return null;
        }

        var (hour, minute, second) = (Number(found, "hour"), Number(found, "minute"), Number(found, "second"));
        var unit = found.Groups["second"].Success ? TimeSpan.TicksPerSecond
            : found.Groups["minute"].Success ? TimeSpan.TicksPerMinute
            : TimeSpan.TicksPerHour;
        var fraction = found.Groups["fraction"] is { Success: true } digits
            ? decimal.Parse($"0.{digits.Value[..Math.Min(digits.Length, 9)]}", CultureInfo.InvariantCulture)
            : 0;
        var sinceMidnight = new TimeSpan(hour, minute, second).Ticks + (long)(fraction * unit);

        // ISO 8601 allows 24:00 for the end of a day and second 60 for a leap second.
        if (minute > 59 || second > 60 || sinceMidnight > TimeSpan.TicksPerDay)
        {
            return null;
        }

        var offset = new TimeSpan(Number(found, "ahead"), Number(found, "aheadMinutes"), 0).Ticks;
        var ticks = day.Ticks + sinceMidnight - (found.Groups["sign"].Value == "+" ? offset : -offset);
        return ticks >= 0 && ticks <= DateTime.MaxValue.Ticks ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
    }

    private static DateTime? ParseDate(Match found)
    {
        var year = Number(found, "year");
        if (year is < 1 or > 9998)
        {
            return null;
        }

        if (found.Groups["week"].Success)
        {
            var week = Number(found, "week");
            return week >= 1 && week <= ISOWeek.GetWeeksInYear(year)
                ? ISOWeek.ToDateTime(year, week, (DayOfWeek)(Number(found, "weekday") % DaysInWeek))
                : null;
        }

        if (found.Groups["dayOfYear"].Success)
        {
            var (dayOfYear, max) = (Number(found, "dayOfYear"), DateTime.IsLeapYear(year) ? 366 : 365);
            return dayOfYear >= 1 && dayOfYear <= max ? new DateTime(year, 1, 1).AddDays(dayOfYear - 1) : null;
        }

        var (month, day) = (Number(found, "month"), Number(found, "day"));
        return month is >= 1 and <= 12 && day >= 1 && day <= DateTime.DaysInMonth(year, month)
            ? new DateTime(year, month, day)
            : null;
    }

    private static int Number(Match found, string name) => found.Groups[name] is { Success: true, Value: var digits }
        ? int.Parse(digits, CultureInfo.InvariantCulture)
        : 0;

    // From 1973 on, Unix timestamps have more digits than any ISO 8601 date.
    [GeneratedRegex(
        @"^((?<seconds>[0-9]{9,10}(\.[0-9]{1,9})?)|(?<milliseconds>[0-9]{12,13}(\.[0-9]{1,6})?)|[0-9]{15,16})\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex UnixTimePattern();

    [GeneratedRegex(
        @"^(?<year>[0-9]{4})(-?(?<month>[0-9]{2})-?(?<day>[0-9]{2})|-?W(?<week>[0-9]{2})-?(?<weekday>[1-7])"
        + @"|-?(?<dayOfYear>[0-9]{3}))([T ](?<hour>[0-9]{2})(:?(?<minute>[0-9]{2})(:?(?<second>[0-9]{2}))?)?"
        + @"([.,](?<fraction>[0-9]+))? ?(Z|(?<sign>[+-])(?<ahead>[0-9]{2})(:?(?<aheadMinutes>[0-9]{2}))?)?)?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex IsoPattern();
}

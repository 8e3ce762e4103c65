using System.Globalization;

namespace Ecom.Import.Tables;

/// <summary>How a file writes dates. Every format also reads ISO 8601, Unix times and a spreadsheet's days.</summary>
/// <param name="Name">"day-first", "month-first", a language such as "de", or a pattern such as "d.M.yy H.mm".</param>
/// <param name="Culture">Gives the order of day and month, and the names of the months.</param>
/// <param name="Pattern">The exact pattern; null for any that is usual in the culture.</param>
public sealed record DateFormat(string Name, CultureInfo Culture, string? Pattern = null)
{
    private const DateTimeStyles Style = DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces;

    private const int FirstSerialDay = 20_000;
    private const int LastSerialDay = 80_000;

    private static readonly string[] _compact = ["yyyyMMdd", "yyyyMMddHHmm", "yyyyMMddHHmmss"];

    public static DateFormat DayFirst { get; } = new("day-first", CultureInfo.GetCultureInfo("en-GB"));

    public static DateFormat MonthFirst { get; } = new("month-first", CultureInfo.InvariantCulture);

    /// <summary>Whether it says only which of day and month comes first.</summary>
    public bool IsOrder => this == DayFirst || this == MonthFirst;

    /// <summary>The formats that are offered for dates with the name of a month.</summary>
    public static IEnumerable<DateFormat> Languages =>
        "de fr es pt it nl pl cs sv da nb fi tr ru id vi".Split(' ').Select(Parse);

    /// <exception cref="SetupException">The name is none of a format.</exception>
    public static DateFormat Parse(string name) => name switch
    {
        "day-first" or "dayFirst" => DayFirst,
        "month-first" or "monthFirst" => MonthFirst,
        _ when name.Contains('M') && name.Contains("yy") => new(name, CultureInfo.InvariantCulture, name),
        "de" => new(name, CreateGerman()),
        _ => new(name, FindLanguage(name)),
    };

    /// <summary>Returns whether a text is a date that begins with the year, the day or the month.</summary>
    public static bool IsDate(string text) =>
        DayFirst.TryRead(text, TimeZoneInfo.Utc, out _) || MonthFirst.TryRead(text, TimeZoneInfo.Utc, out _);

    /// <summary>Returns whether a time is followed by its zone.</summary>
    public static bool HasZone(ReadOnlySpan<char> text) =>
        text.Contains(':') ? !GetZone(text).IsEmpty : text.Length > 8 && long.TryParse(text, out _) && text[0] == '1';

    /// <param name="text">The field.</param>
    /// <param name="zone">The time zone of times without one.</param>
    /// <param name="time">The time, with the offset at which it is written.</param>
    public bool TryRead(ReadOnlySpan<char> text, TimeZoneInfo zone, out DateTimeOffset time)
    {
        text = text.Trim();
        if (decimal.TryParse(text, NumberStyles.AllowDecimalPoint, null, out var count) && ReadUnix(count) is { } unix)
        {
            time = unix;
            return true;
        }

        var name = Pattern is null ? GetZone(text) : [];
        if (name.TrimStart("GMTUC ") is ['+' or '-', ..] offset)
        {
            return TryReadWritten(offset == name ? text : string.Concat(text[..^name.Length], offset), out time);
        }

        if (!TryReadWritten(text[..^name.Length], out time) || time.Year is <= 1 or >= 9999
            || ZoneNames.Find(name, zone) is not { } named)
        {
            time = default;
            return false;
        }

        var hasOffset = Pattern?.Contains('z') == true;
        time = hasOffset ? time : new(time.DateTime, named.GetUtcOffset(time.DateTime));
        return true;
    }

    private static CultureInfo FindLanguage(string name) =>
        Array.Find(CultureInfo.GetCultures(CultureTypes.NeutralCultures), one => one.Name == name)
        ?? throw new SetupException(
            $"Dates are day-first, month-first, a language such as de, or a pattern such as d.M.yy, not {name}.");

    // Windows abbreviates March in its own way.
    private static CultureInfo CreateGerman()
    {
        var german = new CultureInfo("de");
        var names = german.DateTimeFormat;
        names.AbbreviatedMonthGenitiveNames = names.AbbreviatedMonthNames;
        names.AbbreviatedMonthNames = [.. names.AbbreviatedMonthNames.Select((one, at) => at == 2 ? "Mrz" : one)];
        return german;
    }

    private bool TryReadWritten(ReadOnlySpan<char> text, out DateTimeOffset time)
    {
        var day = text.IndexOf(' ') is > 0 and var end ? text[..end] : text;
        if (double.TryParse(day, NumberStyles.AllowDecimalPoint, null, out var serial)
            && serial is >= FirstSerialDay and <= LastSerialDay)
        {
            text = $"{DateTime.FromOADate(serial).ToString(day == text ? "s" : "yyyy-MM-dd")}{text[day.Length..]}";
        }

        time = default;
        return (Pattern, IsCompact: !text.ContainsAnyExceptInRange('0', '9')) switch
        {
            ({ } pattern, _) => DateTimeOffset.TryParseExact(text, pattern, Culture, Style, out time),
            (_, IsCompact: true) => DateTimeOffset.TryParseExact(text, _compact, Culture, Style, out time),
            _ => IsWhole(text) && DateTimeOffset.TryParse(text, Culture, Style, out time),
        };
    }

    // The library would take a missing day, month or year from today.
    private static bool IsWhole(ReadOnlySpan<char> text)
    {
        var date = text.IndexOf(':') is >= 0 and var colon ? text[..colon].TrimEnd("0123456789") : text;
        var (numbers, letters) = (0, 0);
        for (var at = 0; at < date.Length; at++)
        {
            numbers += char.IsAsciiDigit(date[at]) && (at == 0 || !char.IsAsciiDigit(date[at - 1])) ? 1 : 0;
            letters += char.IsLetter(date[at]) ? 1 : 0;
        }

        return numbers + (letters >= 3 ? 1 : 0) >= 3;
    }

    // Returns what follows the time of day, such as "+01:00", "PDT" or "Europe/Berlin".
    private static ReadOnlySpan<char> GetZone(ReadOnlySpan<char> text)
    {
        var rest = text.IndexOf(':') is > 0 and var colon ? text[colon..].TrimStart("0123456789:.,").TrimStart() : [];
        var hasHalfOfDay = rest is ['a' or 'A' or 'p' or 'P', 'm' or 'M', .. [] or [' ', ..]];
        return hasHalfOfDay ? rest[Math.Min(3, rest.Length)..] : rest;
    }

    // The size of the number shows its unit.
    private static DateTimeOffset? ReadUnix(decimal count) => count switch
    {
        >= 1e8m and < 1e10m => FromTicks(count * TimeSpan.TicksPerSecond),
        >= 3e11m and < 1e13m => FromTicks(count * TimeSpan.TicksPerMillisecond),
        >= 1e14m and < 1e16m => FromTicks(count * TimeSpan.TicksPerMicrosecond),
        >= 1e17m and < 1e19m => FromTicks(count / TimeSpan.NanosecondsPerTick),
        _ => null,
    };

    private static DateTimeOffset FromTicks(decimal ticks) => DateTimeOffset.UnixEpoch.AddTicks((long)ticks);
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Ingestion.Cleaning;

/// <summary>Parses ISO 8601 times and Unix timestamps.</summary>
internal static partial class TimeText
{
    private const DateTimeStyles Utc = DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal;

    private static readonly string[] _basicFormats = ["yyyyMMdd", "yyyyMMdd'T'HHmmK", "yyyyMMdd'T'HHmmss.FFFFFFFK"];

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

        // Any other order of day, month and year would be a guess.
        return (text is [_, _, _, _, '-', _, _, '-', _, _, ..]
            ? DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, Utc, out var time)
            : DateTimeOffset.TryParseExact(text, _basicFormats, CultureInfo.InvariantCulture, Utc, out time))
                ? time
                : null;
    }

    // From 1973 on, Unix timestamps have more digits than any ISO 8601 date.
    [GeneratedRegex(
        @"^((?<seconds>[0-9]{9,10}(\.[0-9]{1,9})?)|(?<milliseconds>[0-9]{12,13}(\.[0-9]{1,6})?)|[0-9]{15,16})\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex UnixTimePattern();
}

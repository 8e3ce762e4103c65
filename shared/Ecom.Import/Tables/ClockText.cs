using System.Buffers;
using System.Globalization;

namespace Ecom.Import.Tables;

/// <summary>Parses the time of day and the UTC offset that follow a date.</summary>
public static class ClockText
{
    private const long Million = 1_000_000;
    private static readonly SearchValues<char> _digitsAndSigns = SearchValues.Create("0123456789.,");

    // "T09:15:02.5Z", " 9:15 PM", " 09:15:02 +0100", " 09.15 Europe/Berlin", " 9h15", or nothing: midnight.
    public static bool TryRead(ReadOnlySpan<char> text, out TimeSpan clock, out ReadOnlySpan<char> zone)
    {
        clock = default;
        zone = default;
        text = text.TrimStart("T, ");
        if (text.IsEmpty)
        {
            return true;
        }

        if (!DateNumbers.TryNumber(ref text, out var hours, out var digits) || text is not [':' or '.' or 'h', ..])
        {
            // Some logs give only the hour.
            var isHour = text.IsEmpty && digits == 2 && hours < 24;
            clock = TimeSpan.FromHours(isHour ? hours : 0);
            return isHour;
        }

        var sign = text[0];
        text = text[1..];
        if (!DateNumbers.TryNumber(ref text, out var minutes, out _))
        {
            return false;
        }

        var seconds = 0.0;
        if (!text.IsEmpty && text[0] == sign && !TryReadSeconds(ref text, out seconds))
        {
            return false;
        }

        text = text.Trim();
        if (AmPmLength(text) is > 0 and var length)
        {
            hours = (hours % 12) + (text[0] is 'p' or 'P' ? 12 : 0);
            text = text[length..].Trim();
        }

        if (hours >= 24 || minutes >= 60 || seconds >= 61)
        {
            return false;
        }

        clock = new TimeSpan(hours, minutes, 0) + TimeSpan.FromMicroseconds(Math.Round(seconds * Million));
        var note = text.IndexOf('(');
        zone = (note < 0 ? text : text[..note]).Trim();
        zone = zone.Equals("Uhr", StringComparison.OrdinalIgnoreCase) ? default : zone;
        return true;
    }

    // "+01:00", "-0500", "GMT+1".
    public static bool TryReadOffset(ReadOnlySpan<char> text, out TimeSpan offset)
    {
        offset = default;
        var sign = text.IndexOfAny('+', '-');
        if (sign < 0 || (sign > 0 && text[..sign].Trim() is not ("GMT" or "UTC")))
        {
            return false;
        }

        var digits = text[(sign + 1)..].ToString().Replace(":", "", StringComparison.Ordinal);
        if (digits.Length > 4 || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var value))
        {
            return false;
        }

        var (hours, minutes) = digits.Length <= 2 ? (value, 0) : (value / 100, value % 100);
        offset = new TimeSpan(hours, minutes, 0) * (text[sign] == '-' ? -1 : 1);
        return true;
    }

    // Consumes the separator and the seconds after it.
    private static bool TryReadSeconds(ref ReadOnlySpan<char> text, out double seconds)
    {
        var end = text[1..].IndexOfAnyExcept(_digitsAndSigns);
        var part = end < 0 ? text[1..] : text[1..(end + 1)];
        Span<char> plain = stackalloc char[Math.Min(part.Length, 20)];
        part[..plain.Length].Replace(plain, ',', '.');
        if (!double.TryParse(plain, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out seconds))
        {
            return false;
        }

        text = text[(part.Length + 1)..];
        return true;
    }

    // Returns the length of an AM/PM marker such as "PM", "pm" or the Spanish "p. m."; 0 if there is none.
    private static int AmPmLength(ReadOnlySpan<char> text)
    {
        if (text is not ['a' or 'A' or 'p' or 'P', ..])
        {
            return 0;
        }

        var at = 1;
        while (at < text.Length && (text[at] == '.' || char.IsWhiteSpace(text[at])))
        {
            at++;
        }

        if (at == text.Length || text[at] is not ('m' or 'M'))
        {
            return 0;
        }

        at += at + 1 < text.Length && text[at + 1] == '.' ? 2 : 1;
        return at < text.Length && char.IsLetter(text[at]) ? 0 : at;
    }
}

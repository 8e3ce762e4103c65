using System.Collections.Frozen;

namespace Ecom.Import.Tables;

/// <summary>Parses dates with a month name: "Mar 5, 2026", "05-Mrz-26", "5 de marzo de 2026".</summary>
public static class MonthNames
{
    // Full and abbreviated names without accents in English, German, French, Spanish, Italian, Dutch, Polish and
    // Portuguese.
    private static readonly string[] _months =
    [
        "jan january januar janner janvier janv enero ene gennaio gen januari styczen stycznia sty janeiro",
        "feb february februar fevrier fevr fev febrero febbraio februari luty lutego lut fevereiro",
        "mar march maerz marz mrz mars marzo maart mrt marzec marca marco",
        "apr april avril avr abril abr aprile kwiecien kwietnia kwi",
        "may mai mayo maggio mag mei maj maja maio",
        "jun june juni juin junio giugno giu czerwiec czerwca cze junho",
        "jul july juli juillet juil julio luglio lug lipiec lipca lip julho",
        "aug august aout agosto ago augustus sierpien sierpnia sie",
        "sep sept september septembre septiembre settembre set wrzesien wrzesnia wrz setembro",
        "oct october okt oktober octobre octubre ottobre ott pazdziernik pazdziernika paz outubro out",
        "nov november novembre noviembre listopad listopada lis novembro",
        "dec december dez dezember decembre dic diciembre dicembre grudzien grudnia gru dezembro",
    ];

    private static readonly FrozenDictionary<string, int> _numbers = _months.Index()
        .SelectMany(month => month.Item.Split(' ').Select(word => KeyValuePair.Create(word, month.Index + 1)))
        .ToFrozenDictionary();

    /// <summary>Reads a date at the beginning of a text.</summary>
    /// <param name="text">The text.</param>
    /// <param name="day">The day.</param>
    /// <param name="rest">The remaining text from its first digit, which is the time of day.</param>
    public static bool TryRead(ReadOnlySpan<char> text, out DateTime day, out ReadOnlySpan<char> rest)
    {
        day = default;
        rest = text;
        var (month, first, firstDigits, second, secondDigits) = (0, 0, 0, 0, 0);
        while (!rest.IsEmpty && (month == 0 || secondDigits == 0))
        {
            if (!char.IsAsciiDigit(rest[0]))
            {
                var length = 0;
                while (length < rest.Length && char.IsLetter(rest[length]))
                {
                    length++;
                }

                // Weekdays, "de", "th" and punctuation are ignored.
                month = length > 0 && _numbers.TryGetValue(TextFolding.Fold(rest[..length]), out var named)
                    ? named : month;
                rest = rest[Math.Max(1, length)..];
                continue;
            }

            var isThird = secondDigits > 0;
            DateNumbers.TryNumber(ref rest, out var number, out var digits);
            (first, firstDigits, second, secondDigits) = firstDigits == 0
                ? (number, digits, 0, 0) : (first, firstDigits, number, digits);
            if (isThird || rest is [':', ..])
            {
                return false;
            }
        }

        var beginsWithYear = firstDigits == 4;
        if (month == 0 || (!beginsWithYear && secondDigits is not (2 or 4))
            || new DateNumbers(first, month, second, beginsWithYear).ToDate(DateOrder.DayFirst) is not { } date)
        {
            return false;
        }

        var clock = rest.IndexOfAnyInRange('0', '9');
        day = date;
        rest = clock < 0 ? [] : rest[clock..];
        return true;
    }
}

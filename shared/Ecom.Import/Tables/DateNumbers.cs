namespace Ecom.Import.Tables;

/// <summary>A date of three numbers, as 2026-03-05, 05.03.2026, 3/5/26 or 2026年3月5日.</summary>
public readonly record struct DateNumbers(int First, int Second, int Third, bool BeginsWithYear)
{
    private const int Months = 12;
    private const int LastYearOfThisCentury = 69;

    /// <summary>Whether the order of day and month is ambiguous.</summary>
    public bool IsAmbiguous => !BeginsWithYear && First <= Months && Second <= Months && First != Second;

    /// <summary>Reads a date at the beginning of a text.</summary>
    /// <param name="text">The text.</param>
    /// <param name="numbers">The three numbers.</param>
    /// <param name="rest">The remaining text.</param>
    public static bool TryRead(ReadOnlySpan<char> text, out DateNumbers numbers, out ReadOnlySpan<char> rest)
    {
        numbers = default;
        rest = text;
        if (!TryNumber(ref rest, out var first, out var digits) || digits > 4
            || rest is not ['-' or '/' or '.' or '年' or '년', ..])
        {
            return false;
        }

        var sign = rest[0] switch { '年' => '月', '년' => '월', var other => other };
        rest = rest[1..].TrimStart(' ');
        if (!TryNumber(ref rest, out var second, out _) || rest.IsEmpty || rest[0] != sign)
        {
            return false;
        }

        rest = rest[1..].TrimStart(' ');
        if (!TryNumber(ref rest, out var third, out var last) || (digits != 4 && last is not (2 or 4)))
        {
            return false;
        }

        // "2026年3月5日", "2026. 3. 5."
        rest = rest is ['日' or '일' or '.', ..] && digits == 4 ? rest[1..] : rest;
        numbers = new DateNumbers(first, second, third, digits == 4);
        return true;
    }

    /// <summary>Consumes the leading digits of a text.</summary>
    public static bool TryNumber(ref ReadOnlySpan<char> text, out int number, out int digits)
    {
        (number, digits) = (0, 0);
        while (digits < text.Length && digits < 9 && char.IsAsciiDigit(text[digits]))
        {
            number = (number * 10) + text[digits++] - '0';
        }

        text = text[digits..];
        return digits > 0;
    }

    /// <summary>Returns the date; null if it is invalid.</summary>
    public DateTime? ToDate(DateOrder order)
    {
        var (year, month, day) = BeginsWithYear ? (First, Second, Third)
            : order == DateOrder.DayFirst ? (Third, Second, First) : (Third, First, Second);
        year += year >= 100 ? 0 : year <= LastYearOfThisCentury ? 2000 : 1900;
        return month is >= 1 and <= Months && day >= 1 && year is >= 1 and <= 9999
            && day <= DateTime.DaysInMonth(year, month) ? new DateTime(year, month, day) : null;
    }
}

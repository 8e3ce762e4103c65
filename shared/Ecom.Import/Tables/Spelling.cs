namespace Ecom.Import.Tables;

/// <summary>Detects the number and date formats of a table from all values of its columns.</summary>
/// <remarks>
/// One value is rarely conclusive: 1.250 may be 1250 or 1.25, and 05/03 may be in March or May. A column usually is;
/// otherwise the user must decide.
/// </remarks>
public sealed class Spelling
{
    // Values in the other format below this share are treated as typos and rejected individually.
    private const double FewestShare = 0.1;

    private const int GroupDigits = 3;

    private int _points;
    private int _commas;
    private int _dayFirst;
    private int _monthFirst;
    private bool _hasOpenComma;

    /// <summary>An example of an ambiguous number; null if there is none.</summary>
    public string? OpenNumber { get; private set; }

    /// <summary>An example of an ambiguous date; null if there is none.</summary>
    public string? OpenDate { get; private set; }

    /// <summary>The number of observed times that include a zone.</summary>
    public int Zoned { get; private set; }

    public int Times { get; private set; }

    /// <summary>The decimal separator, '.' or ','; null if it is ambiguous.</summary>
    public char? Point => Clear(_points, _commas) is { } isPoint ? isPoint ? '.' : ','
        : OpenNumber is null && _points == 0 ? '.' : null;

    /// <summary>The order of day and month; null if it is ambiguous.</summary>
    /// <remarks>Locales with a decimal comma put the day before the month.</remarks>
    public DateOrder? Dates => Clear(_dayFirst, _monthFirst) is { } isDay
        ? isDay ? DateOrder.DayFirst : DateOrder.MonthFirst
        : (OpenDate is null && _dayFirst == 0) || Clear(_points, _commas) == false ? DateOrder.DayFirst : null;

    /// <summary>Whether at least one date is unambiguously day-first.</summary>
    public bool HasDayFirst => _dayFirst > 0;

    /// <summary>Returns the decimal separator without prompting.</summary>
    /// <remarks>
    /// Programs write 1.250 for one and a quarter, but semicolon-separated files come from spreadsheets that may not.
    /// </remarks>
    /// <exception cref="SetupException">The numbers are ambiguous.</exception>
    public char PointOf(Table table) =>
        Point is null && table is TextTable { Separator: ';' } ? throw Open(table.Name) : AssumePoint(table.Name, null);

    /// <summary>
    /// Returns the decimal separator. Assumes a point if nothing contradicts it, and reports that assumption.
    /// </summary>
    /// <exception cref="SetupException">Numbers with commas make it ambiguous.</exception>
    public char AssumePoint(string file, Action<string>? report)
    {
        if (Point is { } clear)
        {
            return clear;
        }

        if (_commas > 0 || _hasOpenComma)
        {
            throw Open(file);
        }

        report?.Invoke($"{file}: {OpenNumber} may be thousands; the point is taken as the decimal sign.");
        return '.';
    }

    /// <summary>Returns the date order without prompting.</summary>
    /// <exception cref="SetupException">The dates are ambiguous.</exception>
    public DateOrder DatesOf(string file) => Dates ?? throw new SetupException($"{file}: " + (OpenDate is null
        ? "some dates begin with the day, others with the month."
        : $"{OpenDate} may begin with day or month.") + " Write times as 2018-04-01 00:00:31.");

    public void SeeNumber(ReadOnlySpan<char> text)
    {
        var (point, comma) = (text.LastIndexOf('.'), text.LastIndexOf(','));
        var at = Math.Max(point, comma);
        if (at < 0)
        {
            return;
        }

        var isPoint = point > comma;
        if (point >= 0 && comma >= 0)
        {
            Count(isPoint);
        }
        else if (text.IndexOf(text[at]) != at)
        {
            // A character that occurs twice is a thousands separator.
            Count(!isPoint);
        }
        else if (DigitsAfter(text, at) == GroupDigits && !text.ContainsAny('e', 'E')
            && text[..at].TrimStart("-+ ") is not "0" and { Length: > 0 })
        {
            OpenNumber ??= text.ToString();
            _hasOpenComma |= !isPoint;
        }
        else
        {
            Count(isPoint);
        }

        void Count(bool isPointFirst)
        {
            _points += isPointFirst ? 1 : 0;
            _commas += isPointFirst ? 0 : 1;
        }
    }

    public void SeeTime(ReadOnlySpan<char> text)
    {
        Times++;
        Zoned += TimeText.StatesZone(text) ? 1 : 0;
        if (!DateNumbers.TryRead(text, out var numbers, out _) || numbers.BeginsWithYear)
        {
            return;
        }

        if (numbers.IsOpen)
        {
            OpenDate ??= text.ToString();
        }
        else if (numbers.First != numbers.Second)
        {
            _dayFirst += numbers.First > numbers.Second ? 1 : 0;
            _monthFirst += numbers.First > numbers.Second ? 0 : 1;
        }
    }

    private SetupException Open(string file) => new($"{file}: " + (OpenNumber is null
        ? "some numbers have a point before the fraction, others a comma."
        : $"{OpenNumber} may be thousands or have a fraction.") + " Write numbers as 1250.00.");

    private static bool? Clear(int yes, int no) =>
        yes > 0 && no <= FewestShare * yes ? true : no > 0 && yes <= FewestShare * no ? false : null;

    private static int DigitsAfter(ReadOnlySpan<char> text, int at)
    {
        var end = text[(at + 1)..].IndexOfAnyExceptInRange('0', '9');
        return end < 0 ? text.Length - at - 1 : end;
    }
}

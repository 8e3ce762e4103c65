namespace Ecom.Import.Tables;

/// <summary>Detects the number and date formats of a table from all values of its columns.</summary>
/// <remarks>
/// One value is rarely conclusive: 1.250 may be 1250 or 1.25, and 05/03 may be in March or May. A column usually is;
/// otherwise the user must decide.
/// </remarks>
public sealed class FormatDetector
{
    // Values in the other format below this share are treated as typos and rejected individually.
    private const double MinShare = 0.1;

    private const int GroupDigits = 3;

    private int _points;
    private int _commas;
    private int _dayFirst;
    private int _monthFirst;
    private bool _hasAmbiguousComma;

    /// <summary>An example of an ambiguous number; null if there is none.</summary>
    public string? AmbiguousNumber { get; private set; }

    /// <summary>An example of an ambiguous date; null if there is none.</summary>
    public string? AmbiguousDate { get; private set; }

    /// <summary>The number of observed times that include a zone.</summary>
    public int Zoned { get; private set; }

    public int Times { get; private set; }

    /// <summary>The decimal separator, '.' or ','; null if it is ambiguous.</summary>
    public char? DecimalSeparator => Majority(_points, _commas) is { } isPoint ? isPoint ? '.' : ','
        : AmbiguousNumber is null && _points == 0 ? '.' : null;

    /// <summary>The order of day and month; null if it is ambiguous.</summary>
    /// <remarks>Locales with a decimal comma put the day before the month.</remarks>
    public DateOrder? Dates => Majority(_dayFirst, _monthFirst) is { } isDay
        ? isDay ? DateOrder.DayFirst : DateOrder.MonthFirst
        : (AmbiguousDate is null && _dayFirst == 0) || Majority(_points, _commas) == false ? DateOrder.DayFirst : null;

    /// <summary>Whether at least one date is unambiguously day-first.</summary>
    public bool HasDayFirst => _dayFirst > 0;

    /// <summary>Returns the decimal separator without prompting.</summary>
    /// <remarks>
    /// Programs write 1.250 for one and a quarter, but semicolon-separated files come from spreadsheets that may not.
    /// </remarks>
    /// <exception cref="SetupException">The numbers are ambiguous.</exception>
    public char GetDecimalSeparator(Table table) =>
        DecimalSeparator is null && table is TextTable { Separator: ';' } ? throw AmbiguityError(table.Name) : AssumePoint(table.Name, null);

    /// <summary>
    /// Returns the decimal separator. Assumes a point if nothing contradicts it, and reports that assumption.
    /// </summary>
    /// <exception cref="SetupException">Numbers with commas make it ambiguous.</exception>
    public char AssumePoint(string file, Action<string>? report)
    {
        if (DecimalSeparator is { } clear)
        {
            return clear;
        }

        if (_commas > 0 || _hasAmbiguousComma)
        {
            throw AmbiguityError(file);
        }

        report?.Invoke($"{file}: {AmbiguousNumber} may be thousands; the point is taken as the decimal sign.");
        return '.';
    }

    /// <summary>Returns the date order without prompting.</summary>
    /// <exception cref="SetupException">The dates are ambiguous.</exception>
    public DateOrder GetDateOrder(string file) => Dates ?? throw new SetupException($"{file}: " + (AmbiguousDate is null
        ? "some dates begin with the day, others with the month."
        : $"{AmbiguousDate} may begin with day or month.") + " Write times as 2018-04-01 00:00:31.");

    public void ObserveNumber(ReadOnlySpan<char> text)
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
            AmbiguousNumber ??= text.ToString();
            _hasAmbiguousComma |= !isPoint;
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

    public void ObserveTime(ReadOnlySpan<char> text)
    {
        Times++;
        Zoned += TimeText.HasZone(text) ? 1 : 0;
        if (!DateNumbers.TryRead(text, out var numbers, out _) || numbers.BeginsWithYear)
        {
            return;
        }

        if (numbers.IsAmbiguous)
        {
            AmbiguousDate ??= text.ToString();
        }
        else if (numbers.First != numbers.Second)
        {
            _dayFirst += numbers.First > numbers.Second ? 1 : 0;
            _monthFirst += numbers.First > numbers.Second ? 0 : 1;
        }
    }

    private SetupException AmbiguityError(string file) => new($"{file}: " + (AmbiguousNumber is null
        ? "some numbers have a point before the fraction, others a comma."
        : $"{AmbiguousNumber} may be thousands or have a fraction.") + " Write numbers as 1250.00.");

    private static bool? Majority(int yes, int no) =>
        yes > 0 && no <= MinShare * yes ? true : no > 0 && yes <= MinShare * no ? false : null;

    private static int DigitsAfter(ReadOnlySpan<char> text, int at)
    {
        var end = text[(at + 1)..].IndexOfAnyExceptInRange('0', '9');
        return end < 0 ? text.Length - at - 1 : end;
    }
}

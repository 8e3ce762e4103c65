namespace Ecom.Import.Tables;

/// <summary>How a table writes numbers and dates, found from all values of its columns.</summary>
/// <remarks>
/// One value seldom tells: 1.250 is a thousand or one and a quarter, 05/03 is in March or in May. A column does, unless
/// nothing in it is clear; then only the user knows.
/// </remarks>
public sealed class Spelling
{
    // Fewer are slips, to be refused by themselves.
    private const double FewestShare = 0.1;

    private const int GroupDigits = 3;

    private int _points;
    private int _commas;
    private int _dayFirst;
    private int _monthFirst;
    private bool _hasOpenComma;

    /// <summary>A number that may be read in two ways; null if there is none.</summary>
    public string? OpenNumber { get; private set; }

    /// <summary>A date that may be read in two ways; null if there is none.</summary>
    public string? OpenDate { get; private set; }

    /// <summary>Times that state their zone, of those seen.</summary>
    public int Zoned { get; private set; }

    public int Times { get; private set; }

    /// <summary>'.' or ',' before the fraction; null if only the writer knows.</summary>
    public char? Point => Clear(_points, _commas) is { } isPoint ? isPoint ? '.' : ','
        : OpenNumber is null && _points == 0 ? '.' : null;

    /// <summary>What stands first in a date; null if only the writer knows.</summary>
    /// <remarks>Wherever a comma stands before the fraction, the day stands before the month.</remarks>
    public DateOrder? Dates => Clear(_dayFirst, _monthFirst) is { } isDay
        ? isDay ? DateOrder.DayFirst : DateOrder.MonthFirst
        : (OpenDate is null && _dayFirst == 0) || Clear(_points, _commas) == false ? DateOrder.DayFirst : null;

    /// <summary>Whether some date can only begin with the day.</summary>
    public bool HasDayFirst => _dayFirst > 0;

    /// <summary>The decimal sign where nobody can be asked.</summary>
    /// <remarks>
    /// Programs write 1.250 for one and a quarter; semicolons between fields are a sign of spreadsheets that do not.
    /// </remarks>
    /// <exception cref="SetupException">The numbers leave it open.</exception>
    public char PointOf(Table table) =>
        Point is null && table is TextTable { Separator: ';' } ? throw Open(table.Name) : AssumePoint(table.Name, null);

    /// <summary>The decimal sign; the point if nothing speaks against it, which is reported.</summary>
    /// <exception cref="SetupException">Numbers with commas leave it open.</exception>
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

    /// <summary>The order of dates where nobody can be asked.</summary>
    /// <exception cref="SetupException">The dates leave it open.</exception>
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
            // What stands there twice stands between thousands.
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

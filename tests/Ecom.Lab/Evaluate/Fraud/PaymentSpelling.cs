using System.Globalization;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>How a file of payments writes amounts and times.</summary>
/// <param name="Point">What stands before the fraction.</param>
/// <param name="Dates">What stands first in a date.</param>
/// <param name="IsInvariant">Whether no date contradicts the invariant culture, which has the month first.</param>
internal sealed record PaymentSpelling(char Point, DateOrder Dates, bool IsInvariant)
{
    /// <summary>What one row leaves open, as 05/03/2018, all of them may tell.</summary>
    /// <remarks>If they don't, commas between fields stand for the American way, which is reported.</remarks>
    /// <exception cref="SetupException">The file leaves it open and has other separators.</exception>
    public static PaymentSpelling Find(string path, string[] columns, int time, int amount, Action<string>? report)
    {
        var spelling = new Spelling();
        using var file = NamedColumns.Open(path, columns);
        while (file.Read())
        {
            spelling.SeeTime(file[time]);
            spelling.SeeNumber(file[amount]);
        }

        var hasCommas = file.Table is TextTable { Separator: ',' };
        var point = hasCommas ? spelling.AssumePoint(path, report) : spelling.Point ?? throw new SetupException(
            $"{path}: {spelling.OpenNumber} may be thousands or have a fraction. Write amounts as 1250.00.");
        if (hasCommas && spelling is { Dates: null, HasDayFirst: false })
        {
            report?.Invoke($"{path}: {spelling.OpenDate} may begin with the day; the month is taken to come first.");
            return new PaymentSpelling(point, DateOrder.MonthFirst, IsInvariant: true);
        }

        var dates = spelling.DatesOf(path);
        return new PaymentSpelling(point, dates, dates == DateOrder.MonthFirst || spelling.OpenDate is null);
    }

    /// <summary>Reads a time as an import does, or a rarer form that states its year: "2018-04-01 10 PM".</summary>
    public bool TryReadTime(ReadOnlySpan<char> text, out DateTimeOffset time) =>
        TimeText.TryRead(text, Dates, TimeZoneInfo.Utc, out time)
        || (IsInvariant
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out time)
            && text.Contains(time.Year.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal));
}

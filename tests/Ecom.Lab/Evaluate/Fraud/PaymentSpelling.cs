using System.Globalization;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>The number and date formats of a payment file.</summary>
/// <param name="Point">The decimal separator.</param>
/// <param name="Dates">The order of day and month.</param>
/// <param name="IsInvariant">Whether no date contradicts the invariant culture, which has the month first.</param>
internal sealed record PaymentSpelling(char Point, DateOrder Dates, bool IsInvariant)
{
    /// <summary>Detects the formats from all rows, since a single value such as 05/03/2018 may be ambiguous.</summary>
    /// <remarks>
    /// If they remain ambiguous, a comma-separated file is assumed to use US formats, and this is reported.
    /// </remarks>
    /// <exception cref="SetupException">The formats are ambiguous and the file is not comma-separated.</exception>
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

    /// <summary>
    /// Parses a time as an import does, or in a rarer format that includes the year, such as "2018-04-01 10 PM".
    /// </summary>
    public bool TryReadTime(ReadOnlySpan<char> text, out DateTimeOffset time) =>
        TimeText.TryRead(text, Dates, TimeZoneInfo.Utc, out time)
        || (IsInvariant
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out time)
            && text.Contains(time.Year.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal));
}

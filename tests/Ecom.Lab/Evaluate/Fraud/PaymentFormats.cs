using System.Globalization;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>The number and date formats of a payment file.</summary>
/// <param name="DecimalSeparator">The decimal separator.</param>
/// <param name="Dates">The order of day and month.</param>
/// <param name="IsInvariant">Whether no date contradicts the invariant culture, which has the month first.</param>
internal sealed record PaymentFormats(char DecimalSeparator, DateOrder Dates, bool IsInvariant)
{
    /// <summary>Detects the formats from all rows, since a single value such as 05/03/2018 may be ambiguous.</summary>
    /// <remarks>
    /// If they remain ambiguous, a comma-separated file is assumed to use US formats, and this is reported.
    /// </remarks>
    /// <exception cref="SetupException">The formats are ambiguous and the file is not comma-separated.</exception>
    public static PaymentFormats Find(string path, string[] columns, int time, int amount, Action<string>? report)
    {
        var formats = new FormatDetector();
        using var file = NamedColumns.Open(path, columns);
        while (file.Read())
        {
            formats.ObserveTime(file[time]);
            formats.ObserveNumber(file[amount]);
        }

        var hasCommas = file.Table is TextTable { Separator: ',' };
        var point = hasCommas ? formats.AssumePoint(path, report) : formats.DecimalSeparator ?? throw new SetupException(
            $"{path}: {formats.AmbiguousNumber} may be thousands or have a fraction. Write amounts as 1250.00.");
        if (hasCommas && formats is { Dates: null, HasDayFirst: false })
        {
            report?.Invoke($"{path}: {formats.AmbiguousDate} may begin with the day; the month is taken to come first.");
            return new PaymentFormats(point, DateOrder.MonthFirst, IsInvariant: true);
        }

        var dates = formats.GetDateOrder(path);
        return new PaymentFormats(point, dates, dates == DateOrder.MonthFirst || formats.AmbiguousDate is null);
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

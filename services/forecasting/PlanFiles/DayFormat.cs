using System.Text.RegularExpressions;
using Ecom.Import.Tables;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>Parses dates in the formats that spreadsheets of any country use.</summary>
/// <remarks>
/// A date such as 03/04/2027 is ambiguous. Another date in the same file, such as 25/12/2027, can resolve the order.
/// </remarks>
internal sealed partial class DayFormat
{
    private readonly DateOrder? _order;

    /// <param name="fields">All fields of the file.</param>
    public DayFormat(IEnumerable<string> fields)
    {
        var dates = fields.Select(Parse).OfType<DateNumbers>().Where(date => !date.BeginsWithYear).ToArray();
        var (hasDayFirst, hasMonthFirst) = (dates.Any(date => date.First > 12), dates.Any(date => date.Second > 12));
        _order = hasDayFirst == hasMonthFirst ? null : hasDayFirst ? DateOrder.DayFirst : DateOrder.MonthFirst;
    }

    /// <returns>The date, or the reason why the text is invalid.</returns>
    public (DateOnly Day, string? Problem) Read(string text)
    {
        if (Parse(text) is not { } date)
        {
            return (default, $"'{text}' is not a date: write it like 2027-03-31.");
        }

        var year = date.BeginsWithYear ? date.First : date.Third;
        var order = text.Contains('.', StringComparison.Ordinal) || date.First > 12 ? DateOrder.DayFirst
            : date.IsAmbiguous ? _order
            : DateOrder.MonthFirst;
        if (order is null)
        {
            return (default, $"'{text}' is ambiguous: write {year}-{date.Second:00}-{date.First:00} or "
                + $"{year}-{date.First:00}-{date.Second:00}.");
        }

        // The year is taken as written, because ToDate would read 0001 as 2001.
        return year > 0 && date.ToDate(order.Value) is { } day
            ? (new DateOnly(year, day.Month, day.Day), null)
            : (default, $"'{text}' is not a valid calendar date.");
    }

    private static DateNumbers? Parse(string text) =>
        AcceptedForms().IsMatch(text) && DateNumbers.TryRead(text, out var date, out _) ? date : null;

    // A plan needs a four-digit year and no time other than midnight, which programs may add.
    [GeneratedRegex(@"^\d{4}([-/.])\d\d?\1\d\d?(?:[T ]0?0:00(?::00(?:\.0+)?)?Z?)?$"
        + @"|^\d\d?([-/.])\d\d?\2\d{4}(?: 0?0:00(?::00)?)?$")]
    private static partial Regex AcceptedForms();
}

using Ecom.Import.Proposals;
using Ecom.Import.Reading;

namespace Ecom.Import.Proofs;

/// <summary>Finds dates that a shop is unlikely to have, and that a spreadsheet may have changed.</summary>
internal static class DateSigns
{
    private const int FirstYear = 1990;
    private const int MaxGapMonths = 18;
    private const int MonthsPerYear = 12;
    private const int MinOrders = 10;
    private const int MinMonths = 4;

    /// <summary>Returns the warning, or null if the dates are plausible.</summary>
    /// <remarks>The dates of a known export are doubted only if they are impossible or disagree.</remarks>
    public static string? Describe(HistoryTotals figures, SampledColumn? dates, bool isKnownExport) =>
        Find(figures, dates, isKnownExport) is { } doubt
            ? $"{FormattableString.Invariant(doubt)} Check the date column, the order of day and month, and whether a "
                + "spreadsheet has changed the dates."
            : null;

    private static FormattableString? Find(HistoryTotals figures, SampledColumn? dates, bool isKnownExport)
    {
        var months = figures.SalesByDay;
        if (figures.First?.Year < FirstYear)
        {
            return $"The dates run from {figures.First:d MMMM yyyy} to {figures.Last:d MMMM yyyy}.";
        }

        var (before, after) =
            months.Keys.Zip(months.Keys.Skip(1)).LastOrDefault(gap => gap.First.AddMonths(MaxGapMonths) < gap.Second);
        if (!isKnownExport
            && months.Where(month => month.Key < after).Sum(month => month.Value.Sum()) is > 0 and var early)
        {
            return $"The dates have a gap from {before:MMMM yyyy} to {after:MMMM yyyy}. Orders before it: {early}.";
        }

        // A date whose day and month are swapped is never after the 12th.
        var cut = months.Values.Where(days => days.Skip(MonthsPerYear).Sum() == 0).ToArray();
        if (cut.Length >= MinMonths && cut.Length * 2 >= months.Count && cut.Sum(days => days.Sum()) >= MinOrders
            && !(isKnownExport && cut.Length == months.Count))
        {
            return $"{cut.Length} of {months.Count} months have no order with a date after the 12th.";
        }

        var hasOnlyDays = dates?.Filled.Any(date => date.Contains(':')) is false;
        if (!isKnownExport && !hasOnlyDays && figures.First == figures.Last && figures.Orders >= MinOrders)
        {
            return $"All orders have the same date and time.";
        }

        return null;
    }
}

using Ecom.Forecasting.Algorithms.Inventory;

namespace Ecom.Forecasting.Suppliers;

/// <summary>Validates and applies a supplier's order days and closed periods.</summary>
internal static class SupplierCalendar
{
    private const int MaxPeriods = 100;
    private const int YearDays = 365;

    /// <summary>The names of the weekdays, from Monday.</summary>
    public static string[] Weekdays { get; } =
        ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

    /// <summary>Returns the name of a weekday that is abbreviated or in another case. Other text is kept.</summary>
    public static string ToWeekday(string? text) => Weekdays.FirstOrDefault(
        name => text is { Length: >= 2 } && name.StartsWith(text, StringComparison.OrdinalIgnoreCase), text ?? "");

    public static OrderCalendar GetCalendar(this Supplier supplier, DateOnly today) => new(
        today.DayOfWeek,
        [.. (supplier.OrderDays ?? []).Select(name => Enum.Parse<DayOfWeek>(name, ignoreCase: true))],
        [
            .. from period in supplier.ClosedPeriods ?? []
               orderby period.FirstDay
               select (period.FirstDay.DayNumber - today.DayNumber, period.LastDay.DayNumber - today.DayNumber),
        ]);

    public static void Check(SupplyTerms terms, Supplier sent)
    {
        var periods = sent.ClosedPeriods ?? [];
        terms.Check(
            (sent.OrderDays ?? []).All(Weekdays.Contains),
            "orderDays",
            "Use weekdays such as monday and thursday, or none if the supplier takes orders on every day.");
        terms.Check(periods.Count <= MaxPeriods, "closedPeriods", $"Use at most {MaxPeriods} periods.");
        terms.Check(
            periods.All(period => period is { FirstDay.Year: >= 2000, LastDay.Year: >= 2000 and < 3000 }),
            "closedPeriods",
            "Each closed period needs a first and a last day, in the years 2000 to 2999.");
        foreach (var (first, last) in periods.TakeWhile(_ => terms.Problems.Count == 0))
        {
            terms.Check(first <= last, "closedPeriods", $"The closed period from {first:O} ends before it starts.");
            terms.Check(
                Enumerable.Range(0, YearDays).Any(sent.GetCalendar(first).TakesOrders),
                "closedPeriods",
                $"The supplier would take no order for a whole year from {first:O}, so nothing could be planned. "
                    + "Shorten the closed periods, or give its products another supplier.");
        }
    }
}

namespace Ecom.Algorithms.Demand;

/// <summary>Removes stockout days from a sales series, because they do not reflect demand.</summary>
/// <remarks>
/// Full weeks of a stockout are dropped to keep weekdays aligned. The remaining days are imputed from earlier sales on
/// the same weekday.
/// </remarks>
public static class StockedDays
{
    private const int Week = 7;
    private const int WeeksBefore = 4;

    /// <param name="units">Units sold on each day, oldest first.</param>
    /// <param name="outOfStock">Whether there was no stock on that day; as long as the units.</param>
    /// <returns>The series, and the original day index of each value.</returns>
    public static (double[] Units, int[] Days) Filter(ReadOnlySpan<double> units, ReadOnlySpan<bool> outOfStock)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(outOfStock.Length, units.Length);
        if (!outOfStock.Contains(true))
        {
            return (units.ToArray(), [.. Enumerable.Range(0, units.Length)]);
        }

        var (series, days) = (new List<double>(units.Length), new List<int>(units.Length));
        for (var day = 0; day < units.Length; day++)
        {
            if (!outOfStock[day])
            {
                series.Add(units[day]);
                days.Add(day);
                continue;
            }

            var back = outOfStock[day..].IndexOf(false);
            var missing = back < 0 ? units.Length - day : back;

            // Before the first full week there is no weekday pattern to preserve, and imputed values would be mistaken
            // for demand.
            for (var filled = 0; series.Count >= Week && filled < missing % Week; filled++)
            {
                series.Add(WeekdayMean(series));
                days.Add(day + filled);
            }

            day += missing - 1;
        }

        return ([.. series], [.. days]);
    }

    // The mean sales on the next day's weekday in the preceding weeks.
    private static double WeekdayMean(List<double> series)
    {
        var (sum, count) = (0.0, 0);
        for (var day = series.Count - Week; day >= 0 && count < WeeksBefore; day -= Week)
        {
            sum += series[day];
            count++;
        }

        return sum / count;
    }
}

namespace Ecom.Forecasting.Outlooks;

/// <summary>The days whose sales Ecom has. On other days, the lack of an order does not mean a sale of 0.</summary>
internal sealed class KnownDays
{
    private const int WindowDays = 28;
    private const double MinShareOfUsual = 0.25;

    private readonly List<DayRange> _stretches = [];

    /// <param name="sold">The days on which the shop sold anything, earliest first.</param>
    /// <param name="last">The last day to consider.</param>
    public KnownDays(IReadOnlyList<(DateOnly Day, bool IsImported)> sold, DateOnly last)
    {
        if (sold.Count == 0)
        {
            return;
        }

        var start = FindStart([.. sold.Select(one => one.Day)]);
        var first = sold[start].Day;
        foreach (var (one, next) in sold.Zip(sold.Skip(1).Append((Day: last, IsImported: false))).Skip(start))
        {
            // An import has ended long before live orders began. Any other pause may be the shop's low season.
            if (one.IsImported && !next.IsImported && next.Day > one.Day.AddDays(WindowDays))
            {
                _stretches.Add(new(first, one.Day));
                first = next.Day;
            }
        }

        _stretches.Add(new(first, last));
    }

    public int Count(DayRange period) => _stretches.Sum(stretch => period.Within(stretch).Length);

    /// <summary>Whether enough of a period is known to compare it with another.</summary>
    /// <remarks>A history that starts on a holiday has its first sale a few days later.</remarks>
    public bool Covers(DayRange period) => period.Length - Count(period) <= Math.Min(3, period.Length / 7);

    // A few old orders, such as those that arrive with a late refund, are not the start of the history.
    private static int FindStart(DateOnly[] days)
    {
        int[] daysWithSales =
        [
            .. days.Select((first, index) =>
                days.Skip(index).TakeWhile(day => day < first.AddDays(WindowDays)).Count()),
        ];
        var usual = daysWithSales.Order().ElementAt(days.Length / 2);
        return Array.FindIndex(daysWithSales, count => count >= MinShareOfUsual * usual);
    }
}

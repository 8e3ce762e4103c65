namespace Ecom.Forecasting.Prices;

/// <summary>Finds the sales that a shop holds in the same weeks of each year.</summary>
internal static class SeasonalPrices
{
    private const int Year = 52;
    private const int WeeksAround = 13;

    // A smaller reduction is an adjustment, which is not expected again.
    private const double MinReduction = 0.08;

    // The belief that sales recur is as strong as one week at a tenth off.
    private const double Prior = 0.01;

    /// <summary>Returns each week's regular price, which is the median of the half year around it.</summary>
    public static double[] GetRegular(double[] prices) =>
    [
        .. prices.Select((price, week) =>
        {
            double[] around = [.. prices.Take(Math.Max(0, week - WeeksAround)..(week + WeeksAround + 1)).Order()];
            return price < (1 - MinReduction) * around[around.Length / 2] ? around[around.Length / 2] : price;
        }),
    ];

    /// <summary>Returns the expected price in each coming week, relative to today's list price.</summary>
    /// <param name="prices">The selling price of each past week, oldest first.</param>
    /// <param name="today">Today's list price, which may itself be marked down.</param>
    /// <param name="weeks">The number of weeks, at most 52.</param>
    public static double[] GetRatios(double[] prices, double today, int weeks)
    {
        var regular = GetRegular(prices);
        double[] off = [.. prices.Zip(regular, (price, full) => 1 - (price / full))];
        var recurrence = (Prior + off.Zip(off.Skip(Year), (before, after) => before * after).Sum())
            / (Prior + off.SkipLast(Year).Sum(before => before * before));
        double GetLastYear(int week) => recurrence < 0.5 ? 0 : off.ElementAtOrDefault(off.Length - Year + week);

        // A markdown that was also running a year ago ends as it did then.
        var usual = GetLastYear(-1) > 0 || GetLastYear(0) > 0
            ? Math.Max(1, regular[Math.Max(0, regular.Length - WeeksAround)] / today)
            : 1;
        return [.. Enumerable.Range(0, weeks).Select(week => usual * (1 - GetLastYear(week)))];
    }
}

namespace Ecom.Forecasting.Outlooks;

/// <summary>The daily sales of some products.</summary>
/// <param name="history">The days on which the shop's sales are known.</param>
/// <param name="days">The days on which the products sold.</param>
internal sealed class PastSales(KnownDays history, Dictionary<DateOnly, (long Units, long Revenue, long Net)> days)
{
    /// <summary>Returns the sales of a period, or null if it has neither a known day nor a sale.</summary>
    public (long Units, long Revenue, long Net)? Sum(DayRange period)
    {
        var sales = Enumerable.Range(0, period.Length).Select(period.First.AddDays).Where(days.ContainsKey)
            .Select(day => days[day]).ToArray();
        return sales is [] && history.Count(period) == 0 ? null
            : (sales.Sum(day => day.Units), sales.Sum(day => day.Revenue), sales.Sum(day => day.Net));
    }

    /// <summary>Returns the sales of a period, or null if too few of its days are known for a comparison.</summary>
    public (long Units, long Revenue, long Net)? SumWhole(DayRange period) =>
        history.Covers(period) ? Sum(period) : null;
}

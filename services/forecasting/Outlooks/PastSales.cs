namespace Ecom.Forecasting.Outlooks;

/// <summary>The daily sales of some products.</summary>
/// <param name="history">The days on which the shop's sales are known.</param>
/// <param name="days">The days on which the products sold.</param>
internal sealed class PastSales(DayRange history, Dictionary<DateOnly, (long Units, long Revenue, long Net)> days)
{
    /// <summary>Returns the sales on the known days of a period, or null if it has none.</summary>
    public (long Units, long Revenue, long Net)? Sum(DayRange period)
    {
        var known = period.Within(history);
        var sales = Enumerable.Range(0, known.Length)
            .Select(day => days.GetValueOrDefault(known.First.AddDays(day))).ToArray();
        return sales is [] ? null
            : (sales.Sum(day => day.Units), sales.Sum(day => day.Revenue), sales.Sum(day => day.Net));
    }

    /// <summary>Returns the sales of a period, or null if too few of its days are known for a comparison.</summary>
    /// <remarks>A history that starts on a holiday has its first sale a few days later.</remarks>
    public (long Units, long Revenue, long Net)? SumWhole(DayRange period) =>
        period.Length - period.Within(history).Length <= Math.Min(3, period.Length / 7) ? Sum(period) : null;
}

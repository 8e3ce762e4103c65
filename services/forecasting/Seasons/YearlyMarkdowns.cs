using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Seasons;

/// <summary>Expects the markdowns that a shop makes every year without entering them as promotions.</summary>
/// <remarks>Their effect is removed from the history, so a forecast at a constant price would lack it.</remarks>
internal static class YearlyMarkdowns
{
    private const int Week = 7;
    private const int Year = 52;

    // A price test returns to the regular price for up to two weeks at a time.
    private const int PlannedDays = 2 * Week;

    /// <summary>Returns the expected list price on each coming day, relative to the planned one.</summary>
    /// <returns>Null if no markdown has recurred.</returns>
    public static double[]? GetRatios(ProductHistory product, SalesCalendar calendar, DateOnly[] days)
    {
        var (prices, today) = (product.Prices, days[0]);
        var weeks = (today.DayNumber - product.Series.Days.FirstOrDefault(today).DayNumber) / Week;
        if (weeks <= Year)
        {
            return null;
        }

        DateOnly[] past = [.. Enumerable.Range(-weeks, weeks).Select(week => today.AddDays((week * Week) + 3))];
        double[] paid =
        [
            .. calendar.PricesOn(past, prices)
                .Zip(past, (price, day) => calendar.PlannedOn(day, prices) is null ? price.Ratio : price.List),
        ];
        bool[] reduced = [.. paid.Zip(SeasonalPrices.GetRegular(paid), (price, regular) => price < regular)];
        if (!reduced.Zip(reduced.Skip(Year)).Contains((true, true)))
        {
            return null;
        }

        var ratios = SeasonalPrices.GetRatios(paid, 1, Year);
        var usual = ratios.Max();
        return [.. days.Select((day, at) => GetRatio(day, ratios[at / Week % Year]))];

        // A planned reduction or a promotion takes the place of the markdown. A planned rise is the new regular price.
        double GetRatio(DateOnly day, double yearly)
        {
            var planned = prices.Planned.LastOrDefault(one => one.FirstDay <= day);
            var ratio = planned?.Price < prices.Price || day < planned?.FirstDay.AddDays(PlannedDays) ? 1
                : planned?.Price > prices.Price ? yearly / usual
                : yearly;
            return calendar.PlannedOn(day, prices) is null ? ratio : Math.Max(1, ratio);
        }
    }
}

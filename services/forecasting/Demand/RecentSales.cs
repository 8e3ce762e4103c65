using Ecom.Algorithms.Demand;
using Ecom.Algorithms.Seasons;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;

namespace Ecom.Forecasting.Demand;

/// <summary>Explains how a product's recent sales differ from its demand.</summary>
internal static class RecentSales
{
    /// <summary>Starts from what was sold, and takes out stock-outs, past events and past prices.</summary>
    public static Explanation Explain(ProductHistory product, DailyDemand daily, ShopDays shop)
    {
        var (known, sales) = (daily.GetKnown(), product.Sales);
        var (first, sold) = (Array.FindIndex(known, day => day.Exposure > 0), new double[known.Length]);
        foreach (var (day, units) in sales.Days.Zip(sales.Units))
        {
            if (day.DayNumber - daily.First.DayNumber is >= 0 and var at && at < sold.Length)
            {
                sold[at] += units;
            }
        }

        double Measure(Func<int, bool> counts) => RecentRate.GetPlain(
            [.. sold.Select((units, day) => day >= first && counts(day) ? new Tally(units, 1) : default)]);
        bool IsEvent(int day) => shop.Events.HidesSeason(daily.First.AddDays(day), product.Prices.Category);
        return Explanation.From(Measure(_ => true))
            .Clear(ForecastCause.StockOut, Measure(day => known[day].Exposure > 0 || IsEvent(day)))
            .Clear(ForecastCause.Event, Measure(day => known[day].Exposure > 0))
            .Clear(ForecastCause.Price, RecentRate.GetPlain(known));
    }
}

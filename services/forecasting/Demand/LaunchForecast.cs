using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Variants;

namespace Ecom.Forecasting.Demand;

/// <summary>Blends the plan of a launch with the forecast from its own sales.</summary>
internal static class LaunchForecast
{
    /// <summary>The method of a forecast that has no sales to go by.</summary>
    public const string Method = "launch";

    // The assumed squared relative error of a plan. A resemblance is less certain than a succession or a number.
    private const double LikeVariance = 0.25;
    private const double PlanVariance = 0.1;

    // The plan is worth this many orders, and this many days however much sells on them.
    private const double PlanOrders = 4;
    private const double PlanDays = 12;

    // After this many days and orders, only own sales count.
    private const double MaxDays = 112;
    private const double MaxOrders = 50;

    // Demand below this part of the yearly mean is out of season.
    private const double OffSeason = 0.25;
    private const int RecentDays = 28;

    // The longest outlook of any product.
    private const int OutlookDays = 4 * DemandOutlook.YearDays;
    private const int Year = 364;

    /// <summary>Returns a forecast whose outlook is the launch's demand at today's list prices.</summary>
    /// <param name="launch">The plan.</param>
    /// <param name="source">The demand for the product that it resembles or replaces, or null.</param>
    /// <param name="sales">The sales since the first day.</param>
    /// <param name="own">The forecast from those sales, or null if there are none.</param>
    /// <param name="before">The demand until the first day, for a product that is already selling.</param>
    /// <param name="origin">The last complete day.</param>
    public static ProductForecast Blend(
        Launch launch,
        DemandOutlook? source,
        GroupDemand sales,
        ProductForecast? own,
        DemandOutlook? before,
        DateOnly origin)
    {
        var rate = launch.Units / (launch.LastDay?.DayNumber - launch.FirstDay.DayNumber + 1.0) ?? 0;
        var series = sales.History.Series;

        // What was planned for a past day is read a year later. Quiet days out of season count for little.
        var past = Array.ConvertAll(
            series.Days, day => Planned(Year - 1 - ((origin.DayNumber - day.DayNumber) % Year)));
        var usual = Enumerable.Range(0, Year).Average(Planned);
        var weight = GetWeight(
            past.Zip(series.Units, Math.Max).Sum(units => units >= usual / 2 ? 1 : units / usual),
            Math.Max(past.Sum(), series.Units.Sum()) / VariantDays.GetOrderSize(sales.Variants));
        var perDay = series.Units.TakeLast(RecentDays).DefaultIfEmpty().Average();
        var lately = past.TakeLast(RecentDays).DefaultIfEmpty().Average();
        var excess = perDay / Math.Max(OffSeason * usual, lately);
        var variance = (launch.Like is null ? PlanVariance : LikeVariance) + (source?.LevelVariance ?? 0);
        var outlook = new DemandOutlook(
            [.. Enumerable.Range(0, OutlookDays).Select(day => (float)UnitsOn(day))],
            Mix(Math.Max(1, source?.Dispersion ?? 1), own?.Outlook!.Dispersion ?? 1),
            Mix(weight * variance, (1 - weight) * (own?.Outlook!.LevelVariance ?? 1)),
            Mix(source?.DriftVariance ?? 0, own?.Outlook!.DriftVariance ?? 0))
        {
            Tails = source?.Tails ?? DemandTails.Normal,
        };
        var forecast = own ?? WithoutSales(launch, origin);
        var steps = forecast.Steps.Add(ForecastCause.Launch, Array.ConvertAll(outlook.Units, units => (double)units));
        return forecast with { Outlook = outlook, LaunchWeight = weight, Steps = steps };

        double Mix(double planned, double sold) => (weight * planned) + ((1 - weight) * sold);
        double Planned(int day) => source is null ? rate : launch.Factor * GroupForecast.UnitsOn(source, day);

        // Early sales, when little was expected, raise the season by no more than they exceeded the plan.
        double Limit(int day) => source is not null && weight > 0 && usual > 0
            ? Math.Max(perDay, Planned(day) * Math.Max(1, excess))
            : double.MaxValue;

        // Nor do they lower it.
        double Own(int day) => Math.Clamp(
            GroupForecast.UnitsOn(own!.Outlook!, day),
            lately < OffSeason * usual && weight > 0 ? Planned(day) : 0, Limit(day));

        // A number of units says nothing about the time after its period until the product has sold.
        double UnitsOn(int day) =>
            origin.AddDays(day + 1) < launch.FirstDay ? (before is null ? 0 : GroupForecast.UnitsOn(before, day))
            : own is not null ? Mix(Planned(day), Own(day))
            : origin.AddDays(day + 1) > launch.LastDay ? 0
            : Mix(Planned(day), 0);
    }

    // Only days on offer count, so a late delivery does not wear the plan down.
    private static double GetWeight(double days, double orders)
    {
        var evidence = orders > 0 ? 1 / ((PlanOrders / orders) + (PlanDays / days)) : 0;
        return Math.Max(0, 1 - Math.Min(days / MaxDays, orders / MaxOrders)) / (1 + evidence);
    }

    private static ProductForecast WithoutSales(Launch launch, DateOnly origin) => new()
    {
        ProductId = launch.Id,
        Origin = origin,
        Method = Method,
        Point = [],
        Low80 = [],
        High80 = [],
        Low95 = [],
        High95 = [],
        HistoryDays = 0,
        Backtests = [ForecastResponses.Untested(Method)],
    };
}

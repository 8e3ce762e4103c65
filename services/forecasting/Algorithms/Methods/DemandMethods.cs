namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>The daily demand forecasting methods that a planner can pin.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="backtestDays">The number of most recent days that the back-test forecasts.</param>
public sealed class DemandMethods(int horizon, int backtestDays)
{
    private const int Week = 7;
    private const int Year = 364;

    // Fewer days are not enough to fit smoothing weights.
    private const int MinDays = 56;

    // Fast enough to be fitted at each origin of one product.
    private static readonly IForecaster[] _fast =
    [
        DemandPlanner.Mean,
        new RecentMean(Week, 28),
        new RecentMean(Week, 56),
        new SeasonalNaive(Week),
        new Theta(Week),
        new OptimisedTheta(Week),
        new IntermittentDemand(IntermittentMethod.Sba),
        new IntermittentDemand(IntermittentMethod.Tsb),
        new SlowDemandByWeek(),
        new IntermittentDemand(IntermittentMethod.Croston),
        new IntermittentDemand(IntermittentMethod.Adida),
        new IntermittentDemand(IntermittentMethod.Imapa),
    ];

    /// <summary>The names of all methods that can be pinned. The first two are trained on all products.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "boosted-mean", "shop-share", .. _fast.Select(method => method.Name), "ets", "arima", "mstl", "combined",
    ];

    /// <summary>Returns a method by name; null if it is unknown or is trained on all products.</summary>
    public IForecaster? Find(string name, double[] series)
    {
        return name switch
        {
            "ets" => Smoothing(series),
            "arima" => new WeeklyFits(new AutomaticArima(Week), series),
            "combined" => new WeeklyFits(new CombinedMethods(Week), series),

            // Yearly seasonality is used only if the back-test can evaluate it.
            "mstl" => new WeeklyFits(
                series.Length - backtestDays - Week > 2 * Year ? new SeveralSeasons(Week, Year) : new(Week), series),
            _ => Array.Find(_fast, method => method.Name == name),
        };
    }

    private IForecaster Smoothing(double[] series) => CanRun(series)
        ? new RunningSmoothing(series, series.Length - backtestDays, Week, horizon)
        : new WeeklyFits(new AutomaticSmoothing(Week), series);

    // The weights cannot be fitted to a constant series.
    private bool CanRun(double[] series) =>
        series.Length - backtestDays >= MinDays && series.AsSpan(..^backtestDays).ContainsAnyExcept(series[0]);
}

using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>The daily demand forecasting methods: the candidates for a product, and all that can be pinned.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="backtestDays">The number of most recent days that the back-test forecasts.</param>
public sealed class DemandMethods(int horizon, int backtestDays)
{
    private const int Week = 7;
    private const int Year = 364;

    // Fewer days are not enough to classify demand or fit smoothing weights.
    private const int MinDays = 56;

    // A slow seller has sales on fewer than half of this many recent days.
    private const int RecentDays = 112;

    // A best seller has this share of the shop's order lines, so no shop has more than about 200.
    private const double LargeShare = 0.005;

    private static readonly IForecaster[] _plain =
        [DemandPlanner.Mean, new RecentMean(Week, 28), new RecentMean(Week, 56), new SeasonalNaive(Week)];

    private static readonly Theta _theta = new(Week);

    private static readonly IForecaster[] _slow =
    [
        new IntermittentDemand(IntermittentMethod.Sba),
        new IntermittentDemand(IntermittentMethod.Tsb),
        new SlowDemandByWeek(),
    ];

    // Fast enough to be fitted at each origin of one product.
    private static readonly IForecaster[] _fast =
    [
        .. _plain,
        _theta,
        new OptimisedTheta(Week),
        .. _slow,
        new IntermittentDemand(IntermittentMethod.Croston),
        new IntermittentDemand(IntermittentMethod.Adida),
        new IntermittentDemand(IntermittentMethod.Imapa),
    ];

    /// <summary>Methods that need nothing but the series, and cost little.</summary>
    public static IReadOnlyList<IForecaster> Simple { get; } = [.. _plain, _theta];

    /// <summary>The names of all methods that can be pinned. The first three are trained on all products.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "boosted-mean", "shop-share", "new-product", .. _fast.Select(method => method.Name), "ets", "arima", "mstl",
        "combined",
    ];

    /// <summary>
    /// Returns the candidate methods for a product. The first wins ties and is used if the series is too short to
    /// back-test.
    /// </summary>
    /// <param name="product">The product.</param>
    /// <param name="learnt">The method trained on all products; null if there is none.</param>
    public IReadOnlyList<IForecaster> GetCandidates(DemandHistory product, IForecaster? learnt)
    {
        ArgumentNullException.ThrowIfNull(product);
        IForecaster[] suited = IsSlowSeller(product.Units) ? _slow
            : IsBestSeller(product) && CanRun(product.Units) ? [_theta, Smoothing(product.Units)]
            : [_theta];
        return [.. learnt is null ? [] : new[] { learnt }, .. _plain, .. suited];
    }

    /// <summary>Returns a method by name; null if it is unknown or is trained on all products.</summary>
    public IForecaster? Find(string name, double[] series)
    {
        ArgumentNullException.ThrowIfNull(series);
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

    private static bool IsSlowSeller(double[] units) =>
        units.Length >= MinDays && 2 * Last(units, RecentDays).Count(0) > Math.Min(units.Length, RecentDays);

    private static bool IsBestSeller(DemandHistory product) =>
        TensorPrimitives.Sum(Last(product.Orders, MinDays))
            > LargeShare * TensorPrimitives.Sum(Last(product.Shop, MinDays));

    private static ReadOnlySpan<double> Last(double[] values, int count) =>
        values.AsSpan(Math.Max(0, values.Length - count));
}

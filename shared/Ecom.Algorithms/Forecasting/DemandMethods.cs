using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>The methods for a product's daily demand: those that are tried on it, and all that can be fixed.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="judgedDays">Last days of a series that its back-test forecasts.</param>
public sealed class DemandMethods(int horizon, int judgedDays)
{
    private const int Week = 7;
    private const int Year = 364;

    // Fewer days tell neither the kind of demand nor the weights of smoothing.
    private const int FewestDays = 56;

    // A slow seller sold on fewer than half of so many days.
    private const int LateDays = 112;

    // A best seller has this share of the shop's order lines, so no shop has more than about 200.
    private const double LargeShare = 0.005;

    private static readonly IForecaster[] _plain =
        [DemandRecipe.Mean, new RecentMean(Week, 28), new RecentMean(Week, 56), new SeasonalNaive(Week)];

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

    /// <summary>Every name that can be fixed. The first three are learnt from all products.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "boosted-mean", "shop-share", "new-product", .. _fast.Select(method => method.Name), "ets", "arima", "mstl",
        "combined",
    ];

    /// <summary>What is tried on a product; the first wins ties and series too short for a back-test.</summary>
    /// <param name="product">The product.</param>
    /// <param name="learnt">What was learnt from all products; null without.</param>
    public IReadOnlyList<IForecaster> For(DemandHistory product, IForecaster? learnt)
    {
        ArgumentNullException.ThrowIfNull(product);
        IForecaster[] suited = SellsSlowly(product.Units) ? _slow
            : SellsBest(product) && CanRun(product.Units) ? [_theta, Smoothing(product.Units)]
            : [_theta];
        return [.. learnt is null ? [] : new[] { learnt }, .. _plain, .. suited];
    }

    /// <summary>A method for one series; null for an unknown name, and for one that is learnt.</summary>
    public IForecaster? Named(string name, double[] series)
    {
        ArgumentNullException.ThrowIfNull(series);
        return name switch
        {
            "ets" => Smoothing(series),
            "arima" => new WeeklyFits(new AutomaticArima(Week), series),
            "combined" => new WeeklyFits(new CombinedMethods(Week), series),

            // The year counts only if the back-test can judge it.
            "mstl" => new WeeklyFits(
                series.Length - judgedDays - Week > 2 * Year ? new SeveralSeasons(Week, Year) : new(Week), series),
            _ => Array.Find(_fast, method => method.Name == name),
        };
    }

    private IForecaster Smoothing(double[] series) => CanRun(series)
        ? new RunningSmoothing(series, series.Length - judgedDays, Week, horizon)
        : new WeeklyFits(new AutomaticSmoothing(Week), series);

    // Days that were all alike tell nothing of the weights.
    private bool CanRun(double[] series) =>
        series.Length - judgedDays >= FewestDays && series.AsSpan(..^judgedDays).ContainsAnyExcept(series[0]);

    private static bool SellsSlowly(double[] units) =>
        units.Length >= FewestDays && 2 * Last(units, LateDays).Count(0) > Math.Min(units.Length, LateDays);

    private static bool SellsBest(DemandHistory product) =>
        TensorPrimitives.Sum(Last(product.Orders, FewestDays))
            > LargeShare * TensorPrimitives.Sum(Last(product.Shop, FewestDays));

    private static ReadOnlySpan<double> Last(double[] values, int count) =>
        values.AsSpan(Math.Max(0, values.Length - count));
}

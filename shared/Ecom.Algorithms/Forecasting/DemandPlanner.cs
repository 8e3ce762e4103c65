using Ecom.Algorithms.Seasons;

namespace Ecom.Algorithms.Forecasting;

/// <summary>Computes a product's forecast, back-tests and outlook from its daily demand.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="origins">The maximum number of back-test origins.</param>
public sealed class DemandPlanner(int horizon, int origins)
{
    private const int Week = 7;
    private const int Year = 364;

    // A shorter stop of sales is more likely a stock-out than the end of demand.
    private const int MinStopDays = 14;

    /// <summary>The baseline that all other methods are compared with.</summary>
    public static RecentMean Mean { get; } = new(Week, 56, 112, 182) { CapOneSeasonIn = 8 };

    /// <summary>Forecasts demand.</summary>
    /// <param name="product">The product's history of complete days.</param>
    /// <param name="learnt">Returns the method trained on all products for a history, if there is one.</param>
    /// <param name="factors">
    /// The demand multiplier of each day of the outlook, which can be longer than the horizon; null for none.
    /// </param>
    /// <param name="method">
    /// One of <see cref="DemandMethods.Names"/>. If it is null or unavailable, the learnt method or the mean is used.
    /// </param>
    /// <param name="today">The sales so far on the first forecast day; null if there are none.</param>
    /// <param name="volatility">How much levels change in the shop; null if that is unknown.</param>
    /// <param name="lastYear">The levels that distant days return to; null for none.</param>
    public DemandPlan Plan(
        DemandHistory product,
        Func<DemandHistory, IForecaster?>? learnt,
        double[]? factors = null,
        string? method = null,
        SalesSoFar? today = null,
        DemandVolatility? volatility = null,
        LastYear? lastYear = null)
    {
        ArgumentNullException.ThrowIfNull(product);
        (product, var changes) = SalesGaps.Remove(
            method is null ? product.TakeLast(Math.Max(Year, BacktestDays + (Year / 2))) : product);
        var (series, closed) = (product.Units, ClosedWeekdays.Find(product));
        var usual = Forecast(product, learnt?.Invoke(product), method);
        var uncertainty = new DemandUncertainty(product, series.Length);
        var shift = new LevelShiftSearch(product, closed).Find(uncertainty.Dispersion);
        var isPaused = changes is [.., { Kind: DemandChangeKind.Stopped, Days: < MinStopDays }];
        var moved = isPaused || method == usual.Winner.Method ? null : shift?.Follow(usual.Forecast.Point, series);
        var longRun = moved is null && shift is not { Days: <= 4 * Week }
            ? LongRunLevel.Estimate(product, uncertainty.Dispersion)
            : null;
        if (product.IsSeasonallyAdjusted && method is null && longRun?.Steady(usual.Forecast.Point) is { } steadied)
        {
            usual = usual with { Forecast = PredictionIntervals.Around(steadied, usual.Winner, series) };
        }

        var raised = today?.Raise(moved ?? usual.Forecast.Point, product, factors?[0] ?? 1);
        var point = raised ?? moved ?? usual.Forecast.Point;
        volatility ??= DemandVolatility.Default;
        var outlook = uncertainty.Estimate(point.Average(), volatility, usual.Winner, shift);

        // The back-test's errors belong to the level before a shift.
        var forecast = moved is not null ? DemandForecast.From(usual.Winner.Method, point, outlook)
            : raised is not null ? PredictionIntervals.Around(raised, usual.Winner, series)
            : usual.Forecast;
        forecast = forecast.Times(ClosedWeekdays.GetFactors(closed, point, series.Length), outlook);
        outlook = outlook with { Units = LongRunLevel.Extend(forecast.Point, longRun, factors, lastYear) };
        forecast = factors is null ? forecast : forecast.Times(factors, outlook);
        return new DemandPlan(usual with { Forecast = forecast }, outlook)
        {
            IsRaised = raised is not null,
            Changes = Merge(changes, shift?.Describe(product, point.Average(), moved is not null)),
        };
    }

    /// <summary>The number of most recent days that the back-test forecasts.</summary>
    public int BacktestDays => horizon + origins - 1;

    // Sales that have stopped have also fallen, which needs no second mention.
    private static List<DemandChange> Merge(List<DemandChange> gaps, DemandChange? shift) => (gaps, shift) switch
    {
        (_, null) => gaps,
        ([.. var earlier, { Kind: DemandChangeKind.Stopped } stop], _) =>
            [.. earlier, stop with { IsFollowed = shift.IsFollowed }],
        _ => [.. gaps, shift],
    };

    // One product's past is too short to choose a method, so the mean is only shown beside the one that is used.
    private SelectedForecast Forecast(DemandHistory product, IForecaster? learnt, string? name)
    {
        var pinned = name is null ? null
            : name == learnt?.Name ? learnt
            : new DemandMethods(horizon, BacktestDays).Find(name, product.Units);
        IForecaster[] methods = pinned is not null ? [pinned] : learnt is not null ? [learnt, Mean] : [Mean];
        var options = new BacktestOptions { Horizon = horizon, Season = Week, Origins = origins };
        return MethodSelection.Choose(methods, product.Units, options, minImprovement: 1);
    }
}

using System.Numerics.Tensors;
using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Inventory;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Computes reorder points and order-up-to levels with the forecasting service's method and with baselines.
/// </summary>
/// <param name="options">How products are replenished.</param>
/// <param name="threads">Threads; they never change a level.</param>
/// <param name="cancellation">Cancels the computation.</param>
internal sealed class PlannedStock(StockPolicyOptions options, int threads, CancellationToken cancellation)
{
    private const int Horizon = ShopAtOrigin.Horizon;
    private const int Week = 7;
    private const int PlainDays = 56;

    /// <summary>Returns the policies that the service proposes.</summary>
    public StockPolicy[] Served(ObservedDemand[] seen)
    {
        var shop = new ShopAtOrigin(seen, cancellation);
        return All(seen, one => shop.Plan(one, options).Stock);
    }

    /// <summary>Returns a spreadsheet baseline: the 56-day mean with normally distributed errors.</summary>
    public StockPolicy[] FromPlainMean(ObservedDemand[] seen) => All(seen, one =>
    {
        var recent = one.Units.AsSpan(Math.Max(0, one.Units.Length - PlainDays));
        return StockPolicy.From(
            [.. Enumerable.Repeat(TensorPrimitives.Average(recent), Horizon)],
            StockPolicy.DeviationOver(options.ProtectionPeriods, TensorPrimitives.StdDev(recent)),
            options);
    });

    /// <summary>
    /// Returns the policies of the first release: the better of two methods, with normally distributed past errors.
    /// </summary>
    public StockPolicy[] AsReleased(ObservedDemand[] seen) => All(seen, one =>
    {
        var selected = MethodSelection.Choose(
            [new SeasonalNaive(Week), new Theta(Week)],
            one.Units,
            new BacktestOptions { Horizon = Horizon, Season = Week, Origins = 12 });
        var deviation = selected.Winner.TotalRmse(options.ProtectionPeriods)
            ?? StockPolicy.DeviationOver(options.ProtectionPeriods, TensorPrimitives.StdDev(one.Units));
        return StockPolicy.From(selected.Forecast.Point, deviation, options);
    });

    private StockPolicy[] All(ObservedDemand[] seen, Func<ObservedDemand, StockPolicy> plan)
    {
        var levels = new StockPolicy[seen.Length];
        Parallel.For(
            0,
            levels.Length,
            new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation },
            at => levels[at] = plan(seen[at]));
        return levels;
    }
}

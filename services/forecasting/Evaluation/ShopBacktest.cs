using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Histories;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Evaluation;

/// <summary>
/// Measures accuracy by learning and forecasting a sample of products at past origins, as a run would have done then.
/// It is part of the forecast job, which tests one origin whenever it has nothing else to do.
/// </summary>
internal sealed class ShopBacktest(
    AccuracyStore store,
    DemandReader demand,
    DemandForecaster single,
    AssortmentForecaster forecaster,
    IOptions<ForecastingOptions> options)
{
    private static readonly int[] _daysBack = [28, 56, 84, 182, 273, 364];

    private long _checkedRun;
    private long _completeRun;

    /// <summary>Tests the next origin, if one is due.</summary>
    /// <param name="runId">The last run. The data is checked for changes once after each run.</param>
    /// <param name="lastDay">The last day of known sales.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task ContinueAsync(long runId, DateOnly lastDay, CancellationToken cancellation)
    {
        if (options.Value.BacktestProducts == 0 || runId == _completeRun)
        {
            return;
        }

        // If this fails, the next attempt waits for another run.
        _completeRun = runId;
        if (runId != _checkedRun)
        {
            await store.StartBacktestIfDueAsync(lastDay, _daysBack, cancellation);
            _checkedRun = runId;
        }

        if (await store.FindNextOriginAsync(cancellation) is (var origin, > 0 and var knownDays))
        {
            await TestAsync(origin, knownDays, cancellation);
            _completeRun = 0;
        }
    }

    /// <summary>
    /// Returns the product at the origin's list price. Plans, corrections, fixed methods and a later end of sale are
    /// removed, because they may have been chosen after seeing later sales.
    /// </summary>
    public static ProductHistory WithoutHindsight(ProductHistory product, DateOnly origin) => product with
    {
        Sales = product.Sales.LastDay > origin ? product.Sales with { LastDay = null } : product.Sales,
        Prices = product.Prices with
        {
            Price = product.Prices.Price > 0 ? product.Prices.GetPeriod(origin).List : product.Prices.Price,
            Observed = Array.FindAll(product.Prices.Observed, period => period.From <= origin),
            Planned = [],
        },
        Corrections = [],
        Method = null,
    };

    private async Task TestAsync(DateOnly origin, int knownDays, CancellationToken cancellation)
    {
        var shop = await demand.ReadShopAsync(origin, cancellation) with { PlannedGrowth = null, Bases = new([]) };
        var sample = await store.ReadSampleAsync(shop.FirstDay, options.Value.BacktestProducts, cancellation);
        var read = await demand.ReadPastAsync(sample.Products, origin, shop, cancellation);
        ProductHistory[] products =
            [.. read.Where(one => one.Series.Days.Length > 0).Select(one => WithoutHindsight(one, origin))];
        var known = await SharedModels.LearnAsync(
            products.ToAsyncEnumerable, shop, origin, single.Options, cancellation);
        var then = new DateTimeOffset(origin.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero);
        var forecasts = await Pipeline.ConvertAsync(
            AssortmentForecaster.Divide(products.Where(one => !one.IsGone)).ToArray(),
            group => forecaster.Forecast(group, shop, known, origin, then),
            cancellation);
        var records = forecasts.SelectMany(group => group)
            .SelectMany(one => AccuracyRecord.FromBacktest(one, knownDays));
        await store.SaveBacktestAsync(
            origin, origin.AddDays(knownDays), knownDays == _daysBack[0], sample, records, cancellation);
    }
}

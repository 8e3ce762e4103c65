using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Evaluation;

/// <summary>
/// Measures accuracy by learning and forecasting a sample of products at past origins, as a run would have done then.
/// Each origin costs nearly as much as a run, so it waits for the night unless someone reads its results.
/// </summary>
internal sealed class ShopBacktest(
    AccuracyStore store,
    ForecastStore runs,
    DemandReader demand,
    DemandForecaster single,
    AssortmentForecaster forecaster,
    Shop shop,
    TimeProvider clock,
    IOptions<ForecastingOptions> options)
{
    private static readonly int[] _daysBack = [28, 56, 84, 182, 273, 364];

    private long _checkedRun;
    private long _failedRun;

    /// <summary>Starts a backtest if the last one is outdated. That is checked once after each run.</summary>
    public async Task RequestAsync(CancellationToken cancellation)
    {
        if (options.Value.BacktestProducts > 0
            && await runs.FindLastRunAsync(cancellation) is { Origin: { } lastDay } run && run.RunId != _checkedRun)
        {
            await store.StartBacktestIfDueAsync(lastDay, _daysBack, cancellation);
            _checkedRun = run.RunId;
        }
    }

    /// <summary>Tests the next origin, if one is due. The forecast job calls it when it has no other work.</summary>
    public async Task ContinueAsync(long runId, CancellationToken cancellation)
    {
        if (TimeZoneInfo.ConvertTime(clock.GetUtcNow(), shop.TimeZone).Hour is >= 2 and < 5)
        {
            await RequestAsync(cancellation);
        }

        if (options.Value.BacktestProducts > 0 && runId != _failedRun
            && await store.FindNextOriginAsync(cancellation) is (var origin, > 0 and var knownDays))
        {
            // If this fails, the next attempt waits for another run.
            _failedRun = runId;
            await TestAsync(origin, knownDays, cancellation);
            _failedRun = 0;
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
        var days = await demand.ReadShopAsync(origin, cancellation) with { PlannedGrowth = null, Bases = new([]) };
        var sample = await store.ReadSampleAsync(days.FirstDay, options.Value.BacktestProducts, cancellation);
        var read = await demand.ReadPastAsync(sample.Products, origin, days, cancellation);
        ProductHistory[] products =
            [.. read.Where(one => one.Series.Days.Length > 0).Select(one => WithoutHindsight(one, origin))];
        var known = await SharedModels.LearnAsync(
            products.ToAsyncEnumerable, days, origin, single.Options, cancellation);
        var then = new DateTimeOffset(origin.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero);
        var forecasts = await Pipeline.ConvertAsync(
            AssortmentForecaster.Divide(products.Where(one => !one.IsGone)).ToArray(),
            group => forecaster.Forecast(group, days, known, origin, then),
            cancellation);
        var records = forecasts.SelectMany(group => group)
            .SelectMany(one => AccuracyRecord.FromBacktest(one, knownDays));
        await store.SaveBacktestAsync(
            origin, origin.AddDays(knownDays), knownDays == _daysBack[0], sample, records, cancellation);
    }
}

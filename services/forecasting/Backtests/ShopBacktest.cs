using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Histories;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Backtests;

/// <summary>
/// Measures accuracy by learning and forecasting a sample of products at past origins, as a run would have done then.
/// It is part of the forecast job, which tests one origin whenever it has nothing else to do.
/// </summary>
internal sealed class ShopBacktest(
    BacktestStore store,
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
            await store.StartIfDueAsync(lastDay, _daysBack, cancellation);
            _checkedRun = runId;
        }

        if (await store.FindNextAsync(cancellation) is (var origin, > 0 and var knownDays))
        {
            await TestAsync(origin, knownDays, cancellation);
            _completeRun = 0;
        }
    }

    /// <summary>
    /// Returns the product at the origin's list price. Plans, corrections and fixed methods are removed, because they
    /// may have been chosen after seeing later sales.
    /// </summary>
    public static ProductHistory WithoutHindsight(ProductHistory product, DateOnly origin) => product with
    {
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
        var shop = await demand.ReadShopAsync(origin, cancellation) with { PlannedGrowth = null };
        var sample = await store.ReadSampleAsync(origin, options.Value.BacktestProducts, cancellation);
        var read = await demand.ReadPastAsync(sample, origin, shop, cancellation);
        ProductHistory[] products =
            [.. read.Where(one => one.Series.Days.Length > 0).Select(one => WithoutHindsight(one, origin))];
        var known = await SharedModels.LearnAsync(
            products.ToAsyncEnumerable, shop, origin, single.Options, cancellation);
        var then = new DateTimeOffset(origin.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero);
        var forecasts = await Pipeline.ConvertAsync(
            AssortmentForecaster.Divide(products).ToArray(),
            group => forecaster.Forecast(group, shop, known, origin, then),
            cancellation);
        var records = forecasts.SelectMany(group => group).SelectMany(one => BacktestRecord.From(one, knownDays));
        await store.SaveAsync(origin, knownDays == _daysBack[0], records, cancellation);
    }
}

using System.Diagnostics;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Evaluation;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices.History;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Telemetry;
using Ecom.Shops;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Refresh;

/// <summary>
/// Forecasts all active products in runs, and updates products that sold between runs. A run saves its cursor in each
/// batch's transaction, so that any replica can resume it.
/// </summary>
internal sealed partial class ForecastJob(
    SalesStore sales,
    PriceHistoryStore prices,
    DemandReader demand,
    ShopModelCache learning,
    ForecastUpdates updates,
    ForecastStore forecasts,
    RunStore runs,
    ShopEstimateStore estimates,
    AccuracyStore accuracy,
    ShopBacktest backtest,
    CorrectionStore corrections,
    AssortmentForecaster forecaster,
    Shop shop,
    IOptions<ForecastingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ForecastJob> logger)
    : LeasedJob("forecast", TimeSpan.FromSeconds(1), leases, logger)
{
    private TimeZoneInfo _timeZone = shop.TimeZone;
    private bool _hasStarted;

    public override IReadOnlyList<string> Tables => ["forecast_runs", "stale_forecasts", "order_lines", "launches"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (!_timeZone.Equals(shop.TimeZone) || (!_hasStarted && await forecasts.LacksOutlooksAsync(cancellation)))
        {
            _timeZone = shop.TimeZone;
            await runs.RequestFreshRunAsync(cancellation);
        }

        _hasStarted = true;
        var last = await forecasts.FindLastRunAsync(cancellation);
        var fresh = clock.GetUtcNow() - last?.FinishedAt < options.Value.RefreshInterval ? last : null;
        if (fresh is not null && (!fresh.HasStale || updates.IsPaused))
        {
            if (fresh.Origin is { } origin)
            {
                await backtest.ContinueAsync(fresh.RunId, origin, cancellation);
            }

            return;
        }

        if (await sales.ReadLastDayAsync(cancellation) is not { } lastDay)
        {
            return;
        }

        // The first sale of a new day starts a run, so that all forecasts have the same origin.
        if (fresh?.Origin == lastDay)
        {
            await updates.UpdateAsync(fresh.RunId, lastDay, cancellation);
            return;
        }

        var run = await runs.RequestRunAsync(cancellation);
        using var span = Telemetry.Source.StartActivity("forecast demand");
        await span.WatchAsync(ForecastAllAsync(run, lastDay, cancellation));
    }

    private async Task ForecastAllAsync(ForecastRun run, DateOnly origin, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        if (run.ProductCursor.Length == 0)
        {
            await forecasts.ClearStaleAsync(cancellation);
        }

        await sales.ApplyTimeZoneAsync(cancellation);
        await prices.RefreshAsync(origin, cancellation);
        var learnt = await learning.LearnAsync(run.RunId, origin, cancellation);
        var products = run.Products;
        var batches = demand.ReadWithTodayAsync(run.ProductCursor, origin, learnt.Shop, cancellation).ReadAheadAsync()
            .Select(async (IReadOnlyList<ProductHistory> batch, CancellationToken _) => await Pipeline.ConvertAsync(
                AssortmentForecaster.Divide(batch).ToArray(), group => Forecast(group, learnt), cancellation));
        await foreach (var groups in batches.ReadAheadAsync())
        {
            products += await SaveAsync(run.RunId, origin, groups, cancellation);
        }

        await estimates.SaveAsync(
            learnt.Known.Growth, learnt.Known.Demand?.Service, learnt.Known.WholeShopFactor, cancellation);
        await forecasts.FinishRunAsync(run.RunId, origin, cancellation);
        await accuracy.CompareAsync(origin, cancellation);
        if (await accuracy.FindDropAsync(run.RunId, origin, cancellation) is { } drop)
        {
            LogAccuracyDrop(drop.Accuracy, drop.Expected);
        }

        var elapsed = Stopwatch.GetElapsedTime(started);
        Telemetry.RunDuration.Record(elapsed.TotalSeconds);
        LogDone(run.RunId, products, elapsed);
    }

    // Forecasts that are evaluated later must not use any of the sales that they are evaluated against.
    private GroupResult Forecast(ProductHistory[] group, LearntShop learnt)
    {
        var now = clock.GetUtcNow();
        var served = Compute(group);
        var recorded = group[0].SoldOnlyToday ? []
            : served.All(one => one.UnitsToday is null) ? served
            : Compute([.. group.Select(product => product with { Today = null })]);
        var corrected = group.Join(
            recorded, one => one.Sales.ProductId, one => one.ProductId, DemandForecaster.EvaluateCorrections);
        return new GroupResult(served, recorded, [.. corrected.SelectMany(one => one)]);

        ProductForecast[] Compute(ProductHistory[] products) => Array.ConvertAll(
            forecaster.Forecast(products, learnt.Shop, learnt.Known, learnt.Origin, now),
            forecast => forecast with { RunId = learnt.RunId });
    }

    private async Task<int> SaveAsync(long runId, DateOnly origin, GroupResult[] groups, CancellationToken cancellation)
    {
        ProductForecast[] served = [.. groups.SelectMany(group => group.Served)];
        if (served.Length > 0)
        {
            // The records come first, because a resumed run repeats only what lies after the saved cursor.
            var records = groups.SelectMany(group => group.Recorded).SelectMany(AccuracyRecord.FromServed);
            await accuracy.AddAsync(origin, records, cancellation);
            await forecasts.SaveAsync(runId, served, cancellation);
            await corrections.RecordForecastsAsync([.. groups.SelectMany(group => group.Corrections)], cancellation);
            Count(served);
        }

        return served.Length;
    }

    private static void Count(IEnumerable<ProductForecast> results)
    {
        foreach (var method in results.CountBy(forecast => forecast.Method))
        {
            Telemetry.Forecasts.Add(method.Value, new KeyValuePair<string, object?>("ecom.method", method.Key));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Forecast run {Run}: {Products} products in {Elapsed}")]
    private partial void LogDone(long run, int products, TimeSpan elapsed);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Four-week forecasts had an accuracy of {Accuracy:P0}; {Expected:P0} is usual")]
    private partial void LogAccuracyDrop(double accuracy, double expected);

    private sealed record GroupResult(ProductForecast[] Served, ProductForecast[] Recorded, Correction[] Corrections);
}

using System.Diagnostics;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Evaluation;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices.History;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;

namespace Ecom.Forecasting.Refresh;

/// <summary>
/// Forecasts all active products. It saves the run's cursor in each batch's transaction, so that any replica can resume
/// the run.
/// </summary>
internal sealed partial class ForecastPass(
    SalesStore sales,
    PriceHistoryStore prices,
    DemandReader demand,
    ShopModelCache learning,
    AssortmentForecaster forecaster,
    ForecastStore forecasts,
    ShopEstimateStore estimates,
    DiscountReader discounts,
    AccuracyStore accuracy,
    CorrectionStore corrections,
    TimeProvider clock,
    ILogger<ForecastPass> logger)
{
    /// <summary>Performs or resumes a run. It stays queued if the shop has no sales.</summary>
    public async Task RunAsync(ForecastRun run, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        if (run.ProductCursor.Length == 0)
        {
            await forecasts.BeginRunAsync(run.RunId, cancellation);
        }

        await sales.ApplyTimeZoneAsync(cancellation);
        if (await sales.ReadLastDayAsync(cancellation) is not { } origin)
        {
            return;
        }

        await prices.RefreshAsync(origin, cancellation);
        await estimates.SaveDiscountShareAsync(await discounts.MeasureAsync(origin, cancellation), cancellation);
        var learnt = await learning.LearnAsync(run.RunId, origin, cancellation);
        var products = run.Products;
        var batches = demand.ReadWithTodayAsync(run.ProductCursor, origin, learnt.Shop, cancellation).ReadAheadAsync()
            .Select(async (IReadOnlyList<ProductHistory> batch, CancellationToken _) => await Pipeline.ConvertAsync(
                AssortmentForecaster.Divide(batch).ToArray(), group => Forecast(group, learnt), cancellation));
        await foreach (var groups in batches.ReadAheadAsync())
        {
            products += await SaveAsync(run.RunId, origin, groups, cancellation);
        }

        var (known, total) = (learnt.Known, learnt.Known.GetTotal(learnt.Shop));
        var growth = total.Growth is { } expected
            ? new MeasuredGrowth(known.Shop.Trend?.YearlyGrowth, expected, known.Products)
            : null;
        await estimates.SaveAsync(growth, known.Demand?.Service, total, cancellation);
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

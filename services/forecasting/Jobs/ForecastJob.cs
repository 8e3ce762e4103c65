using System.Diagnostics;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Telemetry;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Jobs;

/// <summary>
/// Forecasts every product that sells from whole days: one that is not over says little of itself. It goes batch by
/// batch, with the cursor saved in the batch's transaction, so that this replica or another goes on where it stopped.
/// </summary>
internal sealed partial class ForecastJob(
    SalesStore sales,
    DemandReader demand,
    ShopModel shopModel,
    ForecastStore forecasts,
    ForecastRecords records,
    ForecastWeeks weeks,
    AccuracyFalls falls,
    CorrectionStore corrections,
    DemandForecaster forecaster,
    Shop shop,
    IOptions<ForecastingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ForecastJob> logger)
    : LeasedJob("forecast", TimeSpan.FromSeconds(1), leases, logger)
{
    private TimeZoneInfo _days = shop.TimeZone;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (!_days.Equals(shop.TimeZone))
        {
            _days = shop.TimeZone;
            await forecasts.RequestFreshRunAsync(cancellation);
        }

        if (await IsDueAsync(cancellation) && await sales.ReadLastDayAsync(cancellation) is { } lastDay)
        {
            var run = await forecasts.RequestRunAsync(cancellation);
            using var span = Telemetry.Source.StartActivity("forecast demand");
            await span.WatchAsync(ForecastAllAsync(run, lastDay, cancellation));
        }
    }

    private async Task<bool> IsDueAsync(CancellationToken cancellation) =>
        await forecasts.ReadRunsAsync(1, cancellation) is not [{ FinishedAt: { } finished }]
        || clock.GetUtcNow() - finished >= options.Value.RefreshInterval;

    private async Task ForecastAllAsync(ForecastRun run, DateOnly origin, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        await sales.FollowTimeZoneAsync(cancellation);
        var sold = await demand.ReadShopAsync(origin, cancellation);
        var known = await shopModel.LearnAsync(origin, sold, cancellation);
        var products = run.Products;
        await foreach (var batch in demand.ReadAsync(run.ProductCursor, origin, sold, cancellation))
        {
            var now = clock.GetUtcNow();
            var made = batch
                .Select(product => forecaster.Forecast(product, sold, known, origin, now) with { RunId = run.RunId })
                .ToArray();
            products += made.Length;
            await forecasts.SaveAsync(run.RunId, made, made[^1].ProductId, cancellation);
            await corrections.KeepAsync(
                [.. batch.Zip(made).SelectMany(pair => DemandForecaster.Corrected(pair.First, pair.Second))],
                cancellation);
            Count(made);
        }

        await forecasts.FinishRunAsync(run.RunId, cancellation);
        await records.CompareAsync(origin, cancellation);
        await weeks.CompareAsync(origin, cancellation);
        if (await falls.FindAsync(run.RunId, origin, cancellation) is { } fall)
        {
            LogFall(fall.Accuracy, fall.Expected);
        }

        var elapsed = Stopwatch.GetElapsedTime(started);
        Telemetry.RunDuration.Record(elapsed.TotalSeconds);
        LogDone(run.RunId, products, elapsed);
    }

    private static void Count(IEnumerable<ProductForecast> made)
    {
        foreach (var method in made.CountBy(forecast => forecast.Method))
        {
            Telemetry.Forecasts.Add(method.Value, new KeyValuePair<string, object?>("ecom.method", method.Key));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Forecast run {Run}: {Products} products in {Elapsed}")]
    private partial void LogDone(long run, int products, TimeSpan elapsed);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Four-week forecasts had an accuracy of {Accuracy:P0}; {Expected:P0} is usual")]
    private partial void LogFall(double accuracy, double expected);
}

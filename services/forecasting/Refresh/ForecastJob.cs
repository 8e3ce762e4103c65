using Ecom.Forecasting.Evaluation;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging.Pages;
using Ecom.Shops;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Refresh;

/// <summary>
/// Chooses the next piece of work: a run over all products, an update of those that sold since, or a backtest. During
/// an import it only updates products and performs the runs that are requested.
/// </summary>
internal sealed class ForecastJob(
    ForecastPass pass,
    ForecastUpdates updates,
    ShopBacktest backtest,
    RunStore runs,
    ForecastStore forecasts,
    SalesStore sales,
    ArrivingHistoryStore history,
    Shop shop,
    IOptions<ForecastingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ForecastJob> logger)
    : LeasedJob("forecast", TimeSpan.FromSeconds(1), leases, logger)
{
    private TimeZoneInfo _timeZone = shop.TimeZone;

    public override IReadOnlyList<string> Tables =>
        ["forecast_runs", "stale_forecasts", "order_lines", "launches", "arriving_history", "backtest_progress"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await FollowTimeZoneAsync(cancellation);
        var import = await history.ReadStateAsync(cancellation);
        if (import == ImportState.Ended)
        {
            await runs.RequestFreshRunAsync(cancellation);
            await history.ClearAsync(cancellation);
        }

        var last = await forecasts.FindLastRunAsync(cancellation);
        var needsUpdate = last is { HasStale: true } && !updates.IsPaused;
        var isRunDue = import == ImportState.Arriving
            ? last is { FinishedAt: null, AwaitsHistory: false }
            : await IsRunDueAsync(last, needsUpdate, cancellation);
        if (isRunDue)
        {
            await ForecastAllAsync(cancellation);
        }
        else if (last?.Origin is { } origin)
        {
            if (needsUpdate)
            {
                await updates.UpdateAsync(last.RunId, origin, cancellation);
            }
            else if (import != ImportState.Arriving)
            {
                await backtest.ContinueAsync(last.RunId, cancellation);
            }
        }
    }

    private async Task FollowTimeZoneAsync(CancellationToken cancellation)
    {
        if (!_timeZone.Equals(shop.TimeZone))
        {
            _timeZone = shop.TimeZone;
            await runs.RequestFreshRunAsync(cancellation);
        }
    }

    // The first sale of a new day starts a run, so that all forecasts have the same origin.
    private async Task<bool> IsRunDueAsync(LastRun? last, bool needsUpdate, CancellationToken cancellation) =>
        last?.FinishedAt is not { } finishedAt
        || clock.GetUtcNow() - finishedAt >= options.Value.RefreshInterval
        || (needsUpdate && await sales.ReadLastDayAsync(cancellation) != last.Origin);

    private async Task ForecastAllAsync(CancellationToken cancellation)
    {
        if (await sales.ReadLastDayAsync(cancellation) is not null)
        {
            var run = await runs.RequestRunAsync(cancellation);
            using var span = Telemetry.Source.StartActivity("forecast demand");
            await span.WatchAsync(pass.RunAsync(run, cancellation));
        }
    }
}

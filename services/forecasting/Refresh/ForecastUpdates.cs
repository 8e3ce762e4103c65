using System.Diagnostics;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Forecasts;

namespace Ecom.Forecasting.Refresh;

/// <summary>
/// Updates the forecasts of products whose sales or method changed between runs, using the last run's models. It is
/// part of <see cref="ForecastJob"/>, whose lease prevents overlap with runs and other replicas.
/// </summary>
internal sealed class ForecastUpdates(
    ShopModelCache learning,
    DemandReader demand,
    AssortmentForecaster forecaster,
    ForecastStore forecasts,
    TimeProvider clock)
{
    // In a shop with constant sales, updates pause this many times as long as they run.
    private const int PauseFactor = 20;

    private static readonly TimeSpan _maxPause = TimeSpan.FromMinutes(1);

    private (long Since, TimeSpan Length) _pause;

    /// <summary>Whether the next update has to wait.</summary>
    public bool IsPaused => Stopwatch.GetElapsedTime(_pause.Since) < _pause.Length;

    /// <summary>Updates a batch of the forecasts that have been stale longest.</summary>
    /// <param name="runId">The last run.</param>
    /// <param name="origin">The last complete day of that run.</param>
    /// <param name="cancellation">Cancels the update, which leaves the forecasts stale.</param>
    public async Task UpdateAsync(long runId, DateOnly origin, CancellationToken cancellation)
    {
        var learnt = await learning.GetForRunAsync(runId, origin, cancellation);
        var started = Stopwatch.GetTimestamp();
        await forecasts.UpdateStaleAsync(DemandReader.BatchSize, ForecastAsync, cancellation);
        var pause = PauseFactor * Stopwatch.GetElapsedTime(started);
        _pause = (Stopwatch.GetTimestamp(), pause < _maxPause ? pause : _maxPause);

        async Task<ProductForecast[]> ForecastAsync(string[] productIds)
        {
            var products = await demand.ReadAsync(productIds, origin, learnt.Shop, cancellation);
            var now = clock.GetUtcNow();
            return
            [
                .. forecaster.Forecast(products, learnt.Shop, learnt.Known, origin, now)
                    .Select(forecast => forecast with { RunId = runId }),
            ];
        }
    }
}

using System.Diagnostics;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Jobs;

/// <summary>
/// Between runs, forecasts the products again whose sales or method changed, with what the last run learnt. Part of
/// <see cref="ForecastJob"/>, whose lease keeps it apart from runs and from other replicas.
/// </summary>
internal sealed class ForecastUpdates(
    LatestLearning learning,
    DemandReader demand,
    DemandForecaster forecaster,
    ForecastStore forecasts,
    TimeProvider clock)
{
    // In a shop that sells all the time, updates rest so many times as long as they work.
    private const int Rest = 20;

    private static readonly TimeSpan _longestRest = TimeSpan.FromMinutes(1);

    private (long Since, TimeSpan Length) _rest;

    /// <summary>Whether the next update has to wait.</summary>
    public bool IsResting => Stopwatch.GetElapsedTime(_rest.Since) < _rest.Length;

    /// <summary>Updates a batch of stale forecasts, those that have waited longest.</summary>
    /// <param name="runId">The last run.</param>
    /// <param name="origin">Its last whole day.</param>
    /// <param name="cancellation">Stops it; they stay stale.</param>
    public async Task UpdateAsync(long runId, DateOnly origin, CancellationToken cancellation)
    {
        var learnt = await learning.OfRunAsync(runId, origin, cancellation);
        var started = Stopwatch.GetTimestamp();
        await forecasts.UpdateStaleAsync(DemandReader.BatchSize, ForecastAsync, cancellation);
        var rest = Rest * Stopwatch.GetElapsedTime(started);
        _rest = (Stopwatch.GetTimestamp(), rest < _longestRest ? rest : _longestRest);

        async Task<ProductForecast[]> ForecastAsync(string[] productIds)
        {
            var products = await demand.ReadAsync(productIds, origin, learnt.Shop, cancellation);
            var now = clock.GetUtcNow();
            return
            [
                .. products.Select(product =>
                    forecaster.Forecast(product, learnt.Shop, learnt.Known, origin, now) with { RunId = runId }),
            ];
        }
    }
}

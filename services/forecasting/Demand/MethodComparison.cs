using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;

namespace Ecom.Forecasting.Demand;

/// <summary>
/// Forecasts one product with every method, as a run would if that method were fixed. Nothing is stored.
/// </summary>
internal sealed class MethodComparison(
    ShopModelCache learning,
    DemandReader demand,
    AssortmentForecaster forecaster,
    IHostApplicationLifetime lifetime,
    TimeProvider clock) : IDisposable
{
    // A comparison uses a core for about a second, so concurrent ones must not delay orders and runs.
    private readonly SemaphoreSlim _gate = new(1);

    /// <param name="stored">The product's forecast.</param>
    /// <param name="cancellation">Cancels the comparison before the next method.</param>
    /// <returns>The automatic choice and each method's forecast, or null if the product no longer sells.</returns>
    public async Task<(string Automatic, IReadOnlyList<ProductForecast> All)?> CompareAsync(
        ProductForecast stored, CancellationToken cancellation)
    {
        // Learning a large shop can outlast the request. It continues, so that the next request finds it finished.
        var (_, origin, shop, known) =
            await learning.GetForRunAsync(stored.RunId, stored.Origin, lifetime.ApplicationStopping);
        var group = await demand.ReadAsync([stored.ProductId], origin, shop, cancellation);
        await _gate.WaitAsync(cancellation);
        try
        {
            return ForecastWith(null) is not { } automatic ? null : (
                automatic.Method,
                [automatic, .. DemandMethods.Names.Select(ForecastWith).OfType<ProductForecast>()
                    .Where(forecast => forecast.Method == forecast.FixedMethod)]);
        }
        finally
        {
            _gate.Release();
        }

        ProductForecast? ForecastWith(string? method)
        {
            cancellation.ThrowIfCancellationRequested();
            ProductHistory[] pinned = [.. group.Select(product => product with { Method = method })];
            return forecaster.Forecast(pinned, shop, known, origin, clock.GetUtcNow())
                .FirstOrDefault(forecast => forecast.ProductId == stored.ProductId);
        }
    }

    public void Dispose() => _gate.Dispose();
}

using Ecom.Algorithms.Forecasting;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>Forecasts one product by every method, as a run would if that method were fixed. Stores nothing.</summary>
internal sealed class MethodComparison(
    LatestLearning learning,
    DemandReader demand,
    DemandForecaster forecaster,
    IHostApplicationLifetime lifetime,
    TimeProvider clock) : IDisposable
{
    // A comparison keeps a core busy for a second or so: many at once must not hold up orders and runs.
    private readonly SemaphoreSlim _turn = new(1);

    /// <param name="stored">The product's forecast.</param>
    /// <param name="cancellation">Stops it before the next method.</param>
    /// <returns>The automatic choice and each method's forecast; null if the product does not sell any more.</returns>
    public async Task<(string Automatic, IReadOnlyList<ProductForecast> All)?> CompareAsync(
        ProductForecast stored, CancellationToken cancellation)
    {
        // Learning a large shop may outlast the request; it goes on, so that the next one finds it done.
        var (_, origin, shop, known) =
            await learning.OfRunAsync(stored.RunId, stored.Origin, lifetime.ApplicationStopping);
        if (await demand.ReadAsync([stored.ProductId], origin, shop, cancellation) is not [var product])
        {
            return null;
        }

        await _turn.WaitAsync(cancellation);
        try
        {
            return (
                By(null).Method,
                [.. DemandMethods.Names.Select(By).Where(forecast => forecast.Method == forecast.FixedMethod)]);
        }
        finally
        {
            _turn.Release();
        }

        ProductForecast By(string? method)
        {
            cancellation.ThrowIfCancellationRequested();
            return forecaster.Forecast(product with { Method = method }, shop, known, origin, clock.GetUtcNow());
        }
    }

    public void Dispose() => _turn.Dispose();
}

using Ecom.Forecasting.Histories;

namespace Ecom.Forecasting.Demand;

/// <summary>A run's shop-wide data and models, which are enough to forecast any single product again.</summary>
/// <param name="RunId">The run.</param>
/// <param name="Origin">The last complete day.</param>
/// <param name="Shop">The shop's days.</param>
/// <param name="Known">The models learnt from all products.</param>
internal sealed record LearntShop(long RunId, DateOnly Origin, ShopDays Shop, SharedModels Known);

/// <summary>Caches the models that this replica learnt last, and allows one caller at a time to learn.</summary>
internal sealed class ShopModelCache(DemandReader demand, ShopModel shopModel) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1);
    private volatile LearntShop? _latest;

    /// <summary>Reads the shop's current data and learns from it if it has changed.</summary>
    public Task<LearntShop> LearnAsync(long runId, DateOnly origin, CancellationToken cancellation) =>
        LearnAsync(runId, origin, always: true, cancellation);

    /// <summary>
    /// Returns the models of the given run or a later one. A replica that did not perform that run, or has restarted
    /// since, learns them once.
    /// </summary>
    public async Task<LearntShop> GetForRunAsync(long runId, DateOnly origin, CancellationToken cancellation) =>
        Find(runId, origin) ?? await LearnAsync(runId, origin, always: false, cancellation);

    public void Dispose() => _gate.Dispose();

    private LearntShop? Find(long runId, DateOnly origin) =>
        _latest is { } latest && (latest.RunId > runId || (latest.RunId == runId && latest.Origin >= origin))
            ? latest
            : null;

    private async Task<LearntShop> LearnAsync(long runId, DateOnly origin, bool always, CancellationToken cancellation)
    {
        await _gate.WaitAsync(cancellation);
        try
        {
            if (!always && Find(runId, origin) is { } meanwhile)
            {
                return meanwhile;
            }

            var sold = await demand.ReadShopAsync(origin, cancellation);
            var known = await shopModel.LearnAsync(origin, sold, cancellation);
            return _latest = new LearntShop(runId, origin, sold, known);
        }
        finally
        {
            _gate.Release();
        }
    }
}

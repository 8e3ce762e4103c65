using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Demand;

/// <summary>
/// Learns the shared models from all products. It learns from scratch on each new day and whenever past sales, prices,
/// categories, promotions or events have changed.
/// </summary>
internal sealed class ShopModel(DemandReader demand, PriceStore prices, DemandForecaster forecaster)
{
    private (DateOnly Origin, long Lines, long Prices, int Promotions, (int, DateTimeOffset?) Events) _learntFrom;

    private SharedModels _models = SharedModels.None;

    /// <param name="origin">The last complete day.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<SharedModels> LearnAsync(DateOnly origin, ShopDays shop, CancellationToken cancellation)
    {
        var state = (
            origin,
            shop.Lines.Values.Sum(),
            await prices.ReadFingerprintAsync(cancellation),
            shop.Calendar.Fingerprint,
            shop.Events.Version);
        if (state != _learntFrom)
        {
            var cached = shop with { Cache = new SalesCache() };
            _models = await SharedModels.LearnAsync(
                () => ReadAsync(origin, cached, cancellation), shop, origin, forecaster.Options, cancellation);
            _learntFrom = state;
        }

        return _models;
    }

    private IAsyncEnumerable<ProductHistory> ReadAsync(
        DateOnly origin, ShopDays shop, CancellationToken cancellation) =>
        demand.ReadAsync("", origin, shop, cancellation).ReadAheadAsync().SelectMany(batch => batch);
}

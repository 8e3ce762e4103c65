using System.Runtime.CompilerServices;
using Ecom.Algorithms.Forecasting;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Demand;

/// <summary>The daily data of the shop as a whole.</summary>
/// <param name="Lines">Order lines by day.</param>
/// <param name="Calendar">The past and planned discounts.</param>
internal sealed record ShopDays(IReadOnlyDictionary<DateOnly, long> Lines, SalesCalendar Calendar)
{
    /// <summary>The days on which the shop's sales differ from usual.</summary>
    public EventCalendar Events { get; init; } = EventCalendar.None;

    /// <summary>The 80th percentile of the units in an order line.</summary>
    public int UsualUnits { get; init; } = 1;
}

/// <summary>Reads the demand of all active products in batches, ordered by product ID.</summary>
internal sealed class DemandReader(
    SalesStore sales,
    StockStore stock,
    PriceStore prices,
    SupplyStore supplies,
    CorrectionStore corrections,
    EventStore events,
    FixedMethodStore methods,
    Shop shop,
    IOptions<ForecastingOptions> options)
{
    /// <summary>The maximum number of products in a batch.</summary>
    public const int BatchSize = 200;

    private string HolidayCountry => options.Value.Holidays is { Length: > 0 } own ? own : shop.Description.Country;

    /// <summary>Reads the shop's data for the full history window.</summary>
    /// <param name="origin">Last day.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<ShopDays> ReadShopAsync(DateOnly origin, CancellationToken cancellation) => new(
        await sales.ReadLinesByDayAsync(FirstDay(origin), origin, cancellation),
        await prices.ReadCalendarAsync(FirstDay(origin), origin, cancellation))
    {
        // Manually entered events take precedence over public holidays.
        Events = new EventCalendar(
        [
            .. await events.ReadAsync(FirstDay(origin), 0, int.MaxValue, cancellation),
            .. PublicHolidays.GetEvents(HolidayCountry, FirstDay(origin).Year, origin.Year + 2),
        ]),
        UsualUnits = await sales.ReadUsualUnitsAsync(FirstDay(origin), origin, cancellation),
    };

    /// <summary>Reads complete days only, as required for learning.</summary>
    /// <param name="after">Products after this id.</param>
    /// <param name="origin">The last day of every series.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public IAsyncEnumerable<IReadOnlyList<ProductHistory>> ReadAsync(
        string after, DateOnly origin, ShopDays shop, CancellationToken cancellation) =>
        ReadAsync(after, GetWindow(origin, origin, shop), shop, cancellation);

    /// <summary>
    /// Reads the demand including the sales so far on the day after the origin, and the products that first sold on
    /// that day.
    /// </summary>
    public IAsyncEnumerable<IReadOnlyList<ProductHistory>> ReadWithTodayAsync(
        string after, DateOnly origin, ShopDays shop, CancellationToken cancellation) =>
        ReadAsync(after, GetWindow(origin, origin.AddDays(1), shop), shop, cancellation);

    /// <summary>
    /// Reads the given products if they are active, including the sales so far on the day after the origin.
    /// </summary>
    public async Task<IReadOnlyList<ProductHistory>> ReadAsync(
        string[] productIds, DateOnly origin, ShopDays shop, CancellationToken cancellation)
    {
        var window = GetWindow(origin, origin.AddDays(1), shop);
        return await CompleteAsync(await sales.ReadAsync(productIds, window, cancellation), window, shop, cancellation);
    }

    private async IAsyncEnumerable<IReadOnlyList<ProductHistory>> ReadAsync(
        string after, SalesWindow window, ShopDays shop, [EnumeratorCancellation] CancellationToken cancellation)
    {
        while (await sales.ReadAsync(after, window, BatchSize, cancellation) is { Count: > 0 } batch)
        {
            yield return await CompleteAsync(batch, window, shop, cancellation);
            after = batch[^1].ProductId;
        }
    }

    private async Task<IReadOnlyList<ProductHistory>> CompleteAsync(
        IReadOnlyList<ProductSales> batch, SalesWindow window, ShopDays shop, CancellationToken cancellation)
    {
        var origin = window.Origin;
        string[] ids = [.. batch.Select(product => product.ProductId)];
        var stockOuts = await stock.ReadStockOutsAsync(ids, cancellation);
        var supply = await supplies.ReadAsync(ids, cancellation);
        var known = await prices.ReadAsync(ids, cancellation);
        var corrected = await corrections.ReadAsync(ids, origin, cancellation);
        var fixedMethods = await methods.ReadAsync(ids, cancellation);
        return [.. batch.Select(ToHistory)];

        ProductHistory ToHistory(ProductSales product)
        {
            // A product that first sold today has no other day. It is forecast as it will be tomorrow if it sells
            // nothing more.
            var (id, last) = (product.ProductId, product.Days[0] > origin ? window.To : origin);
            return new ProductHistory(
                product,
                DemandSeries.From(product, stockOuts[id], shop.Lines, last, options.Value.HistoryDays),
                known.GetValueOrDefault(id) ?? new ProductPrices { ProductId = id },
                supply.GetValueOrDefault(id),
                corrected[id])
            {
                Method = fixedMethods.GetValueOrDefault(id)?.Method,
                Today = product.Days[^1] > origin ? new SalesSoFar(product.Units[^1], product.Orders[^1]) : null,
                SoldOnlyToday = !product.Days.Any(day => window.SoldSince <= day && day <= origin),
            };
        }
    }

    private SalesWindow GetWindow(DateOnly origin, DateOnly to, ShopDays shop) =>
        new(FirstDay(origin), origin.AddDays(-options.Value.ActiveDays), origin, to, shop.UsualUnits);

    private DateOnly FirstDay(DateOnly origin) => origin.AddDays(1 - options.Value.HistoryDays);
}

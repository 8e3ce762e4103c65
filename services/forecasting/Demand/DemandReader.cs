using System.Runtime.CompilerServices;
using System.Text.Json;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Launches;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Seasons;
using Ecom.Forecasting.Suppliers;
using Ecom.Forecasting.Variants;
using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Demand;

/// <summary>Reads the demand of all active products in batches of whole groups.</summary>
internal sealed class DemandReader(
    SalesStore sales,
    StockStore stock,
    AssortmentStore assortment,
    LaunchStore launches,
    PriceStore prices,
    SupplyStore supplies,
    CorrectionStore corrections,
    EventStore events,
    FixedMethodStore methods,
    PlannedGrowthStore growth,
    ForecastBasisStore bases,
    Shop shop,
    IOptions<ForecastingOptions> options)
{
    /// <summary>The number of products at which a batch ends, once its last group is complete.</summary>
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
        PlannedGrowth = await growth.FindAsync(cancellation),
        Bases = new(await bases.ReadAsync(cancellation)),
        UsualUnits = await sales.ReadUsualUnitsAsync(FirstDay(origin), origin, cancellation),
    };

    /// <summary>
    /// Reads the complete days of products and groups, retired and gone ones too, as learning requires.
    /// </summary>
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
    /// Reads the given products with their groups if they are active, including the sales so far on the day after the
    /// origin.
    /// </summary>
    public Task<IReadOnlyList<ProductHistory>> ReadAsync(
        string[] productIds, DateOnly origin, ShopDays shop, CancellationToken cancellation) =>
        ReadActiveAsync(productIds, GetWindow(origin, origin.AddDays(1), shop), shop, cancellation);

    /// <summary>Reads products with their groups as they were known at the end of a past day.</summary>
    public Task<IReadOnlyList<ProductHistory>> ReadPastAsync(
        string[] productIds, DateOnly origin, ShopDays shop, CancellationToken cancellation) =>
        ReadActiveAsync(productIds, GetWindow(origin, origin, shop) with { IsPast = true }, shop, cancellation);

    private async IAsyncEnumerable<IReadOnlyList<ProductHistory>> ReadAsync(
        string after, SalesWindow window, ShopDays shop, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var count = -1;
        var keys = await assortment.ReadKeysAsync(
            after, window.IsForLearning ? window.From : window.SoldSince, cancellation);
        foreach (var batch in keys.GroupBy(one => (count += one.Products) / BatchSize, one => one.Key))
        {
            yield return await ReadActiveAsync([.. batch], window, shop, cancellation);
        }
    }

    private async Task<IReadOnlyList<ProductHistory>> ReadActiveAsync(
        string[] ids, SalesWindow window, ShopDays shop, CancellationToken cancellation)
    {
        var products = await ReadGroupsAsync(ids, window, shop, cancellation);
        if (!window.IsForLearning)
        {
            products = await AddLaunchesAsync(products, [], window, shop, cancellation);
        }

        var active = new ActiveProducts(shop, window.Origin);
        return
        [
            .. from members in AssortmentForecaster.Divide(products)
               let recent = members.SelectMany(one => one.Sales.Days).Where(day => day >= window.SoldSince)
               let isLaunch = members[0].Launch is not null
               let isGone = !active.Contains(members)
               where !isGone || window.IsForLearning
               let onlyToday = !isLaunch && recent.All(day => day > window.Origin)
               from product in members
               select product with { SoldOnlyToday = onlyToday, IsGone = isGone },
        ];
    }

    // A source can be a launch itself. The path holds the launches that led here, and ends a cycle that regrouping
    // products has made. After a year, a product knows its own season.
    private async Task<ProductHistory[]> AddLaunchesAsync(
        ProductHistory[] products, Launch[] path, SalesWindow window, ShopDays shop, CancellationToken cancellation)
    {
        var ids = (path is [.., var last] ? [last.SourceId] : products.Select(string? (one) => one.Sales.ProductId))
            .Concat(products.Select(one => one.Group)).OfType<string>().Except(path.Select(launch => launch.Id));
        var plans = new Dictionary<string, LaunchPlan>();
        foreach (var launch in await launches.ReadAsync(
            [.. ids], window.Origin.AddDays(-DemandOutlook.YearDays), cancellation))
        {
            var source = launch.SourceId is { } id ? await ReadGroupsAsync([id], window, shop, cancellation) : [];
            plans[launch.Id] = new LaunchPlan(
                launch, await AddLaunchesAsync(source, [.. path, launch], window, shop, cancellation));
        }

        return Array.ConvertAll(products, one => one with
        {
            Launch = plans.GetValueOrDefault(one.Sales.ProductId) ?? plans.GetValueOrDefault(one.Group ?? ""),
        });
    }

    private async Task<ProductHistory[]> ReadGroupsAsync(
        string[] wanted, SalesWindow window, ShopDays shop, CancellationToken cancellation)
    {
        var origin = window.Origin;
        var listings = await assortment.ReadAsync(wanted, cancellation);
        string[] ids = [.. listings.Select(product => product.ProductId)];
        Task<IReadOnlyList<ProductSales>> ReadSalesAsync() => sales.ReadAsync(ids, window, cancellation);
        var sold = (await (shop.Cache?.GetAsync(ids, ReadSalesAsync) ?? ReadSalesAsync()))
            .ToDictionary(product => product.ProductId);
        var stockOuts = await stock.ReadStockOutsAsync(ids, cancellation, window.IsPast ? origin : null);
        var supply = await supplies.ReadAsync(ids, cancellation);
        var known = await prices.ReadAsync(ids, cancellation);
        var corrected = await corrections.ReadAsync(ids, origin, cancellation);
        var fixedMethods = await methods.ReadAsync(ids, cancellation);
        return [.. listings.Where(one => !one.IsUnassigned || sold.ContainsKey(one.ProductId)).Select(ToHistory)];

        ProductHistory ToHistory(Listing listing)
        {
            var wasOnSale = window.IsPast && listing.LastDay > origin && !listing.IsUnassigned;
            var (id, isRetired) = (listing.ProductId, (listing.IsRetired && !wasOnSale) || listing.IsHeld);
            var product = (sold.GetValueOrDefault(id) ?? ProductSales.None(id)) with { LastDay = listing.LastDay };

            // The days after a retired product's last sale say as little about demand as a stock-out.
            var gaps = isRetired ? stockOuts[id].Append(new StockOut { ProductId = id }) : stockOuts[id];

            // A product that first sold today has no other day. It is forecast as it will be tomorrow if it sells
            // nothing more.
            return new ProductHistory(
                product,
                product.Days is [var first, ..]
                    ? DemandSeries.From(
                        product, gaps, shop.Lines, first > origin ? window.To : origin, options.Value.HistoryDays)
                    : DemandSeries.Empty,
                known.GetValueOrDefault(id) ?? new ProductPrices { ProductId = id },
                supply.GetValueOrDefault(id),
                corrected[id])
            {
                Method = fixedMethods.GetValueOrDefault(id)?.Method,
                Today = product.Days.LastOrDefault() > origin
                    ? new SalesSoFar(product.Units[^1], product.Orders[^1])
                    : null,
                Group = listing.Group,
                Options = JsonSerializer.Deserialize<Dictionary<string, string>>(listing.Options ?? "null"),
                FirstDay = listing.FirstDay,
                ListedOn = listing.ListedOn,
                StockOuts = stockOuts[id],
                IsRetired = isRetired,
                IsUnassigned = listing.IsUnassigned,
            };
        }
    }

    private SalesWindow GetWindow(DateOnly origin, DateOnly to, ShopDays shop) =>
        new(FirstDay(origin), new ActiveProducts(shop, origin).SoldSince, origin, to, shop.UsualUnits);

    private DateOnly FirstDay(DateOnly origin) => origin.AddDays(1 - options.Value.HistoryDays);
}

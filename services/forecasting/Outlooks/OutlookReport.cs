using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;

namespace Ecom.Forecasting.Outlooks;

/// <summary>The products of a scope and the days for which they are forecast.</summary>
/// <param name="Scope">The filter.</param>
/// <param name="Ids">All of its products, or null for the whole shop.</param>
/// <param name="Products">Those that have a forecast.</param>
/// <param name="Origin">The last day of known sales.</param>
/// <param name="Today">The day from which twelve months are counted.</param>
internal sealed record OutlookSelection(
    OutlookScope Scope, string[]? Ids, IReadOnlyList<ScopeProduct> Products, DateOnly Origin, DateOnly Today)
{
    /// <summary>The days that every product's outlook has.</summary>
    public DayRange Forecast => new(Origin.AddDays(1), Today.AddDays(DemandOutlook.YearDays - 1));

    /// <summary>The days that a report has by default.</summary>
    public DayRange Year => new(Origin.AddDays(1), Today.AddYears(1));
}

/// <summary>Builds reports of the coming year from the products' outlooks.</summary>
internal sealed class OutlookReport(
    OutlookScopeReader scopes,
    OutlookReader outlooks,
    ShopEstimateStore estimates,
    SalesStore sales,
    Shop shop,
    TimeProvider clock)
{
    /// <returns>Null if the product, group or category is unknown.</returns>
    public async Task<OutlookSelection?> SelectAsync(OutlookScope scope, CancellationToken cancellation)
    {
        var ids = await scopes.FindIdsAsync(scope, cancellation);
        if (ids is [] || (scope.ProductId is { } id && (await sales.FindUnknownAsync([id], cancellation)).Count > 0))
        {
            return null;
        }

        var today = shop.GetDay(clock.GetUtcNow());
        var products = await scopes.ReadProductsAsync(ids, cancellation);
        var origin = products.Max(product => (DateOnly?)product.Origin)
            ?? await sales.ReadLastDayAsync(cancellation) ?? today.AddDays(-1);

        // A history that ended over a year ago is continued from its end.
        var isRecent = today <= origin.AddDays(OrderTerms.MaxDays);
        return new OutlookSelection(scope, ids, products, origin, isRecent ? today : origin.AddDays(1));
    }

    /// <summary>Returns the sales and the forecast of the days, weeks or months that contain some days.</summary>
    public async Task<OutlookResponse> GetTotalsAsync(
        OutlookSelection selection, DayRange days, string by, CancellationToken cancellation)
    {
        var (scope, ids, products, origin, _) = selection;
        var year = new DayRange(origin.AddDays(1), origin.AddDays(DayRange.YearDays));
        var whole = ids is null ? await estimates.ReadTotalAsync(cancellation) : null;
        var periods = days.Split(by).Select(period => (Days: period, LastYear: period.GetLastYear(by)))
            .Append((Days: year, LastYear: year.GetLastYear(DayRange.Week)))
            .Select(one =>
                (one.Days, one.LastYear, Demand: new PeriodDemand(one.Days.Within(selection.Forecast), whole)))
            .ToArray();
        var prices = products.ToDictionary(product => product.ProductId, product => (product.Price, product.TaxFactor));
        await foreach (var outlook in outlooks.StreamAsync(prices.Keys, cancellation))
        {
            var (price, taxFactor) = prices[outlook.ProductId];
            Array.ForEach(periods, period => period.Demand.Add(outlook, price, taxFactor));
        }

        var past = await scopes.ReadSalesAsync(
            ids, new DayRange(periods.Min(period => period.LastYear.First), origin), cancellation);
        var correlation = await scopes.FindCorrelationAsync(scope.Category is not null, cancellation);
        var paid = await estimates.ReadPaidShareAsync(cancellation);
        var rows = Array.ConvertAll(periods, period =>
        {
            var (sold, before) = (past.Sum(period.Days), past.SumWhole(period.LastYear));
            var factor = period.Demand.Factor;
            var total = period.Demand.GetTotal(scope.Group is not null, correlation)?.Times(factor);
            return new OutlookPeriod(
                period.Days.First,
                period.Days.Last,
                total?.Expected,
                total?.Low80,
                total?.High80,
                total?.Low95,
                total?.High95,
                (long?)(factor * paid * period.Demand.Revenue),
                sold?.Units,
                sold?.Revenue,
                before?.Units,
                before?.Revenue,
                (long?)(factor * paid * period.Demand.NetRevenue),
                sold?.Net,
                before?.Net);
        });
        return new OutlookResponse(
            origin, products.Count, products.Count(product => product.Price is null), rows[^1], rows[..^1])
        {
            OtherShare = 1 - (1 / periods[^1].Demand.Factor),
            DiscountShare = 1 - paid,
        };
    }

    /// <summary>Returns the expected units of each selected product in the given periods.</summary>
    public async Task<IReadOnlyList<ProductPeriods>> GetProductsAsync(
        OutlookSelection selection, DayRange[] periods, CancellationToken cancellation)
    {
        var units = await outlooks.StreamAsync(selection.Products.Select(one => one.ProductId), cancellation)
            .ToDictionaryAsync(
                outlook => outlook.ProductId,
                outlook => Array.ConvertAll(periods, period => Sum(outlook, period)),
                cancellationToken: cancellation);
        return
        [
            .. selection.Products.Where(one => units.ContainsKey(one.ProductId))
                .Select(one => new ProductPeriods(one.ProductId, one.Name, one.Category, units[one.ProductId])),
        ];

        PeriodUnits Sum(ProductOutlook outlook, DayRange period)
        {
            var demand = new PeriodDemand(period.Within(selection.Forecast));
            demand.Add(outlook, null);
            return new PeriodUnits(period.First, demand.Units);
        }
    }
}

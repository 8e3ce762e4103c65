using Ecom.Forecasting.Outlooks;
using Ecom.Forecasting.Reorders;

namespace Ecom.Forecasting.BuyingPlans;

/// <summary>Combines future orders, placed orders and last year's figures for each product and supplier.</summary>
internal sealed class BuyingPlanner(
    ProductStockReader stock, BuyingHistoryReader history, KnownDaysReader knownDays, FutureOrderCache future)
{
    private const int Year = BuyingPlan.MonthCount;

    /// <param name="year">The months.</param>
    /// <param name="supplier">Selects one supplier; null selects all.</param>
    /// <param name="byDelivery">Whether units count in the month of their delivery instead of their order.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<List<ProductPurchases>> PlanAsync(
        PlanYear year, string? supplier, bool byDelivery, CancellationToken cancellation)
    {
        var sales = history.ReadSalesAsync(year, cancellation);
        var products = await history.ReadProductsAsync(cancellation);
        var known = await knownDays.ReadAsync(year.Today, cancellation);
        var firstOrder = await history.FindFirstOrderAsync(cancellation);
        var rows = new Dictionary<(string, string?), ProductPurchases>();
        var late = new List<Guid>();
        await foreach (var batch in stock.StreamAsync(supplier, cancellation).Chunk(ProductStockReader.BatchSize))
        {
            foreach (var (product, orders) in batch.Zip(batch.AsParallel().AsOrdered().Select(future.Get).ToArray()))
            {
                if (product.IsRestocked)
                {
                    GetRow(product.ProductId, product.Supply?.Supplier)?.AddFuture(product, orders);
                }

                late.AddRange(product.Deliveries.Where(one => one.Late).Select(one => one.OrderId));
            }
        }

        foreach (var ordered in await history.ReadOrdersAsync(year, byDelivery, [.. late], cancellation))
        {
            GetRow(ordered.ProductId, ordered.Supplier)?.AddOrdered(ordered);
        }

        foreach (var sold in await sales)
        {
            GetRow(sold.ProductId, products.GetValueOrDefault(sold.ProductId)?.Supplier)?.AddSold(sold);
        }

        return [.. rows.Values];

        ProductPurchases? GetRow(string id, string? source)
        {
            if (!rows.TryGetValue((id, source), out var row) && (supplier is null || source == supplier))
            {
                var product = products.GetValueOrDefault(id) ?? new(id, null, null, null, null);
                rows[(id, source)] = row = new(product with { Supplier = source }, year, byDelivery);
                foreach (var (month, figures) in row.Months.Index())
                {
                    var days = DayRange.Around(year.Start.AddMonths(month - Year), DayRange.Month);
                    figures.LastYearSoldUnits = figures.LastYearSoldCost = known.Covers(days) ? 0 : null;
                    figures.LastYearOrderedUnits = figures.LastYearOrderedValue = firstOrder <= days.Last ? 0 : null;
                }
            }

            return row;
        }
    }
}

/// <summary>Collects the monthly figures of one product from one supplier.</summary>
internal sealed class ProductPurchases(BoughtProduct product, PlanYear year, bool byDelivery)
{
    private const int Year = BuyingPlan.MonthCount;

    private FutureOrders[] _future = [];
    private double _returnedShare;

    public BoughtProduct Product => product;

    public BuyingFigures[] Months { get; } = Array.ConvertAll(year.Names, name => new BuyingFigures { Month = name });

    public bool LacksCost => Months.Any(month => month.UnitsWithoutCost > 0);

    /// <summary>Whether it has demand but no known stock, so that nothing can be planned for it.</summary>
    public bool LacksStock { get; private set; }

    /// <summary>Returns what a month adds to the totals. Without known stock, that is only the real orders.</summary>
    public BuyingFigures GetCounted(int month) => !LacksStock ? Months[month] : Months[month] with
    {
        ForecastUnits = 0,
        NetForecastUnits = 0,
        LastYearSoldUnits = Months[month].LastYearSoldUnits is null ? null : 0,
        LastYearSoldCost = Months[month].LastYearSoldCost is null ? null : 0,
    };

    public void AddFuture(ProductStock stock, FutureOrders[] future)
    {
        LacksStock = stock.Stock is null && stock.Projection.Outlook.Sum(0, ProductStock.YearDays) > 0;
        _returnedShare = stock.Projection.Returns.Share;
        _future = Array.FindAll(future, orders => GetMonth(orders) < Year);
        foreach (var (month, figures) in Months.Index())
        {
            var first = year.GetFirstDay(month);
            AddDemand(figures, stock.Projection.Outlook.Sum(first, year.GetFirstDay(month + 1) - first));
            figures.PlannedUnits = _future.Sum(orders => GetMonth(orders) == month ? orders.Units : 0);
            figures.PlannedValue = Round(figures.PlannedUnits * product.UnitCost);
            figures.UnitsWithoutCost += product.UnitCost is null ? figures.PlannedUnits : 0;
        }
    }

    public void AddOrdered(MonthlyUnits ordered)
    {
        var month = year.GetMonth(ordered.Month);
        var figures = Months[(month + Year) % Year];
        if (month < 0)
        {
            (figures.LastYearOrderedUnits, figures.LastYearOrderedValue) = (ordered.Units, Round(ordered.Value));
        }
        else
        {
            (figures.OrderedUnits, figures.OrderedValue) = (ordered.Units, Round(ordered.Value));
            figures.UnitsWithoutCost += ordered.UnitsWithoutCost;
        }
    }

    public void AddSold(MonthlyUnits sold)
    {
        var month = year.GetMonth(sold.Month);
        var figures = Months[(month + Year) % Year];
        if (month >= 0)
        {
            AddDemand(figures, sold.Units);
        }
        else if (figures.LastYearSoldUnits is not null)
        {
            (figures.LastYearSoldUnits, figures.LastYearSoldCost) = (sold.Units, Round(sold.Units * product.UnitCost));
        }
    }

    /// <param name="month">The month, or null for all twelve.</param>
    public ProductBuyingPlan ToPlan(string? month)
    {
        var first = Array.Find(_future, orders => month is null || year.Names[GetMonth(orders)] == month);
        return new ProductBuyingPlan(
            product.ProductId,
            product.Name,
            product.Supplier,
            product.Stock,
            product.UnitCost is null ? null : Round(product.UnitCost),
            first.Units > 0 ? year.Today.AddDays(first.FirstDay) : null,
            first.LastDay is { } last ? year.Today.AddDays(last) : null,
            BuyingFigures.Sum(Months.Where(figures => month is null || figures.Month == month), month));
    }

    private void AddDemand(BuyingFigures figures, double units)
    {
        figures.ForecastUnits += units;
        figures.NetForecastUnits += units * (1 - _returnedShare);
    }

    private int GetMonth(FutureOrders orders) => byDelivery ? orders.ArrivalMonth : orders.OrderMonth;

    private static long Round(double? amount) =>
        long.CreateSaturating(Math.Round(amount ?? 0, MidpointRounding.AwayFromZero));
}

using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Seasons;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Seasons;

namespace Ecom.Forecasting.Demand;

/// <summary>Forecasts the shop as a whole, and compares the sum of its products with that.</summary>
/// <param name="shop">The shop's daily data.</param>
/// <param name="origin">The last complete day.</param>
internal sealed class ShopTotal(ShopDays shop, DateOnly origin)
{
    private const int Week = 7;
    private const int Month = 28;
    private const int Year = GrowthEstimator.YearDays;
    private const int RecentDays = 56;
    private const int LaunchDays = 182;
    private const double MinKnownShare = 0.5;

    // With fewer products, the total is known no better than they are.
    private const int MinProducts = 20;

    // A larger shop is sampled evenly.
    private const int MaxProducts = 2_000;

    private static readonly DemandPlanner _planner = new(Month, origins: 1);

    // It follows a change that lasts, but not the week of a sale.
    private static readonly RecentMean _level = new(Week, 28, 56, 112) { CapOneSeasonIn = 4 };

    private readonly int _shopDays = origin.DayNumber - shop.FirstDay.DayNumber + 1;
    private List<ProductHistory> _sample = [];
    private int _seen;
    private int _every = 1;

    /// <summary>Adds a product or a merged group.</summary>
    public void Add(ProductHistory product)
    {
        if (_seen++ % _every == 0)
        {
            _sample.Add(product);
        }

        if (_sample.Count > MaxProducts)
        {
            (_sample, _every) = ([.. _sample.Where((_, at) => at % 2 == 0)], 2 * _every);
        }
    }

    /// <summary>Returns the models with the reconciliation and the factor for the whole shop.</summary>
    public async Task<SharedModels> FitAsync(SharedModels known, CancellationToken cancellation)
    {
        var lines = shop.Lines.Where(day => GetAge(day.Key) < RecentDays).Sum(day => day.Value);
        if (_sample.Count < MinProducts || lines == 0)
        {
            return known;
        }

        var knownShare = GetKnownShare();
        var knownUnitsPerLine = knownShare * GetSales(RecentDays).Sum(sale => sale.Units) / lines;

        // Until each date has been seen twice, a season cannot be told from a change of level.
        float[][] forecasts = known.Seasons is { Calendar.PastDays: < 2 * Year }
            ? [ForecastLines(known with { Seasons = null }), RepeatLastYear()]
            : [ForecastLines(known)];
        var totals = Array.ConvertAll(forecasts, days => Array.ConvertAll(days, day => day * knownUnitsPerLine));
        var products = await Pipeline.ConvertAsync(
            [.. _sample.Where(one => !one.IsRetired)], one => Forecast(one.SinceOnSale(shop), known), cancellation);
        var reconciliation = new Reconciliation(totals, products);

        // New products fill only the room that the forecasts of the others leave.
        var reconciled = products.Sum(one =>
            reconciliation.GetFactors(one.History, Month).Zip(one.Units, (factor, units) => factor * units).Sum());
        var least = totals.Min(total => total.Take(Month).Sum()) / knownShare;
        var withNewProducts = reconciled > 0 ? Math.Clamp(least / reconciled, 1, 1 / knownShare) : 1;
        return known with { Reconciliation = reconciliation, WholeShopFactor = withNewProducts * (1 + GetBulkShare()) };
    }

    // The shop is forecast as a product that sells one unit in each order line.
    private float[] ForecastLines(SharedModels known)
    {
        DateOnly[] days = [.. shop.Lines.Keys.Order()];
        var lines = Array.ConvertAll(days, day => shop.Lines[day]);
        var sales = ProductSales.None("") with { Days = days, Units = lines, Orders = lines };
        var series = DemandSeries.From(sales, [], shop.Lines, origin, _shopDays);
        var whole = new ProductHistory(sales, series, new() { ProductId = "" }, null, []) { IsMerged = true };
        return Forecast(whole, known with { Growth = MeasureGrowth(known.Seasons?.Calendar) }, _level).Units;
    }

    // Last year's lines, changed as much as the median of the latest weeks has changed since then.
    private float[] RepeatLastYear()
    {
        long GetLines(int ahead) => shop.Lines.GetValueOrDefault(origin.AddDays(ahead));
        float[] changes =
        [
            .. from week in Enumerable.Range(0, Math.Clamp(_shopDays - Year, 0, RecentDays)).Chunk(Week)
               let before = week.Sum(ago => GetLines(-ago - Year))
               where week.Length == Week && before > 0
               select (float)week.Sum(ago => GetLines(-ago)) / before,
        ];
        var change = changes.Length >= Month / Week ? changes.Order().ElementAt(changes.Length / 2) : 1;
        var days = Enumerable.Range(0, DemandOutlook.YearDays);
        return [.. days.Select(day => change * GetLines((day % Year) + 1 - Year))];
    }

    // The shop grows by the number of its lines, which is complete, and by their size, which the sample shows.
    private MeasuredGrowth? MeasureGrowth(SeasonCalendar? calendar)
    {
        if (calendar is null || GrowthEstimator.FitTotal(SeasonalSales.GetTraffic(calendar, shop)) is not { } lines)
        {
            return null;
        }

        var sales = _sample.SelectMany(one => one.Sales.Days.Zip(one.Sales.Units, one.Sales.Orders))
            .ToLookup(sale => calendar.IndexOf(sale.First), sale => new Tally(sale.Second, sale.Third));
        Tally[] sizes =
        [
            .. Enumerable.Range(0, calendar.PastDays).Select(day =>
                new Tally(sales[day].Sum(one => one.Units), sales[day].Sum(one => one.Exposure))),
        ];
        return lines with { Expected = lines.Expected * (GrowthEstimator.FitTotal(sizes)?.Expected ?? 1) };
    }

    private (DemandHistory History, float[] Units) Forecast(
        ProductHistory product, SharedModels known, IForecaster? method = null)
    {
        var usual = known.Usual(product, shop);
        var plan = _planner.Plan(
            usual.History,
            history => method ?? known.FindDemandModel(product, usual)?.GetForecaster(history),
            [.. Enumerable.Range(1, DemandOutlook.YearDays).Select(ahead => usual.FactorOn(origin.AddDays(ahead)))],
            method?.Name,
            lastYear: known.FindLastYear(product, shop, usual));
        return (usual.History, plan.Outlook.Units);
    }

    // The share of a month's units that goes to products which have sold before that month.
    private double GetKnownShare()
    {
        var (month, sales) = (Math.Clamp(_shopDays / 2.0, 1, Month), GetSales(Math.Min(LaunchDays, _shopDays / 2)));
        var units = sales.Sum(sale => sale.Units);
        var known = sales.Sum(sale => sale.Units * Math.Min(1, sale.ProductAge / month));
        return units > 0 ? Math.Max(MinKnownShare, known / units) : 1;
    }

    // A single huge order is no habit of the shop, so a product counts with at most its usual sales.
    private double GetBulkShare() =>
        _sample.Sum(one => Math.Min(one.Sales.UnitsSetAside, one.Sales.Units.Sum()))
            / Math.Max(1.0, _sample.Sum(one => one.Sales.Units.Sum()));

    private IEnumerable<(int ProductAge, long Units)> GetSales(int days) =>
        from product in _sample
        from sale in product.Sales.Days.Zip(product.Sales.Units)
        where GetAge(sale.First) < days
        select (sale.First.DayNumber - product.Sales.Days[0].DayNumber, sale.Second);

    private int GetAge(DateOnly day) => origin.DayNumber - day.DayNumber;
}

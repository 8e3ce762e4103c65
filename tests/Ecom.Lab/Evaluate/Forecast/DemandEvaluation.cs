namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Back-tests the forecasting service on a shop's sales. The last origin is followed by four full weeks. All products
/// count, also those without a forecast. Intervals are scored for those that have one.
/// </summary>
internal sealed class DemandEvaluation(
    ShopDemand shop, int origins, int daysApart, int threads, CancellationToken cancellation)
{
    /// <summary>The name of the row for the service's forecast.</summary>
    public const string Served = "served";

    private const string AboveReorderPoint = "above reorder point";
    private const int Month = DemandOutcome.Month;
    private const int Week = 7;

    private static readonly (string Name, int First, int Days)[] _periods =
    [
        ("8 days", 0, 8), ("90 days", 0, 90), ("month 3", 63, Month), ("month 6", 154, Month), ("month 12", 336, Month),
        ("year", 0, DemandOutcome.Year),
    ];

    // The factor from the sum of the products to the whole shop, by the number of known days.
    private readonly Dictionary<int, double> _wholeShop = [];

    public async Task<EvaluationResult> RunAsync()
    {
        var meter = new Meter();
        var all = await ForecastAllAsync(shop);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        var forecast = Array.FindAll(all, one => one.Forecast is not null);
        if (forecast.Length == 0 || !all.Any(one => one.GetDemand(0, Month) > 0))
        {
            throw new SetupException(
                $"{shop.Name}: sales before and in the last four weeks are needed, and so a longer history.");
        }

        List<EvaluatedModel> rows =
        [
            new(Served, ScoreServed(all, 0, Month).Concat(ScoreIntervals(forecast)).ToDictionary(), wall, cpu, 0),
            Row("mean-28", ScoreMean(all, Month, 0, Month)),
            Row("mean-56", ScoreMean(all, 2 * Month, 0, Month)),
            .. ScoreLastYear("last year", all, 0, Month),
        ];
        var ofNew = Array.FindAll(all, one => one.IsNew);
        if (ofNew.Any(one => one.GetDemand(0, Month) > 0))
        {
            rows.Add(Row("new, served", Accuracy(ofNew, one => one.GetExpected(0, Month), 0, Month)));
            rows.Add(Row("new, mean-56", Accuracy(ofNew, one => one.GetMean(2 * Month, 0, Month), 0, Month)));
        }

        rows.AddRange(ScoredForecast.ByHorizon([.. forecast.Select(one => one.Days)], Served, Week));
        rows.AddRange(_periods.SelectMany(period => ScorePeriod(period.Name, all, period.First, period.Days)));
        if (shop.Promotions.Count > 0)
        {
            // The simulated orders carry no prices here, so the service cannot find the promotions either.
            var blind = await ForecastAllAsync(shop with { Promotions = [] });
            rows.Add(Row("promotions not entered", ScoreServed(blind, 0, Month)));
        }

        var title = $"{shop.Name}, totals of four weeks, {forecast.Length:N0} forecasts from {_wholeShop.Count} dates";
        return new EvaluationResult(title, Served, [.. rows]) { Use = "what the service does" };
    }

    private async Task<DemandOutcome[]> ForecastAllAsync(ShopDemand sales)
    {
        var (served, outcomes) = (new ServedForecasts(sales, threads, cancellation), new List<DemandOutcome>());
        var ends = Enumerable.Range(0, origins).Select(origin => sales.Days - Month - (origin * daysApart));
        foreach (var end in ends.Where(end => end > 0))
        {
            var origin = sales.FirstDay.AddDays(end - 1);
            var forecasts = sales.Products.Zip(await served.ForecastAsync(end));
            outcomes.AddRange(forecasts.Select(one => new DemandOutcome(one.First, origin, end, one.Second)));
            _wholeShop[end] = served.Known.WholeShopFactor;
        }

        return [.. outcomes];
    }

    private static Dictionary<string, double> ScoreIntervals(DemandOutcome[] forecast)
    {
        var metrics = ScoredForecast.Coverage([.. forecast.Select(one => one.Days)]);
        metrics[AboveReorderPoint] = Share(forecast, one => one.IsAboveReorderPoint);
        var totals = forecast.GroupBy(one => one.End, one => one.GetTotal(0, Month)).ToArray();
        (metrics["shop in80"], metrics["shop in95"]) = ScoredTotal.Coverage(
            totals.Select(origin => origin.Select(total => total with { Category = null })));
        if (forecast.Any(one => one.Product.Category is not null))
        {
            (metrics["category in80"], metrics["category in95"]) = ScoredTotal.Coverage(totals);
        }

        return metrics;
    }

    private EvaluatedModel[] ScorePeriod(string name, DemandOutcome[] outcomes, int first, int days)
    {
        var known = Array.FindAll(outcomes, one => one.End + first + days <= shop.Days);
        return !known.Any(one => one.Forecast is not null && one.GetDemand(first, days) > 0) ? [] :
        [
            Row($"{name}, {Served}", ScoreServed(known, first, days)),
            Row($"{name}, mean-56", ScoreMean(known, 2 * Month, first, days)),
            .. ScoreLastYear($"{name}, last year", known, first, days),
        ];
    }

    // Products without a last year get the mean, so that all rows cover the same cases.
    private static EvaluatedModel[] ScoreLastYear(string name, DemandOutcome[] outcomes, int first, int days)
    {
        double Forecast(DemandOutcome one) => one.GetLastYear(first, days) ?? one.GetMean(2 * Month, first, days);
        return outcomes.All(one => one.End + first >= DemandOutcome.Year)
            ? [Row(name, Accuracy(outcomes, Forecast, first, days))]
            : [];
    }

    private Dictionary<string, double> ScoreServed(DemandOutcome[] outcomes, int first, int days)
    {
        var metrics = Accuracy(outcomes, one => one.GetExpected(first, days), first, days, end => _wholeShop[end]);
        ScoredTotal[] totals =
            [.. outcomes.Where(one => one.Forecast is not null).Select(one => one.GetTotal(first, days))];
        metrics["total in80"] = Share(totals, one => one.Sold >= one.Forecast.Low80 && one.Sold <= one.Forecast.High80);
        metrics["total in95"] = Share(totals, one => one.Sold >= one.Forecast.Low95 && one.Sold <= one.Forecast.High95);
        return metrics;
    }

    private static Dictionary<string, double> ScoreMean(DemandOutcome[] outcomes, int window, int first, int days) =>
        Accuracy(outcomes, one => one.GetMean(window, first, days), first, days);

    private static Dictionary<string, double> Accuracy(
        DemandOutcome[] outcomes,
        Func<DemandOutcome, double> expect,
        int first,
        int days,
        Func<int, double>? wholeShop = null)
    {
        var products = Array.ConvertAll(
            outcomes, one => (one.End, Expected: expect(one), Sold: one.GetDemand(first, days)));
        var shops = products.GroupBy(one => one.End).Select(origin => (
            Expected: origin.Sum(one => one.Expected) * (wholeShop?.Invoke(origin.Key) ?? 1),
            Sold: origin.Sum(one => one.Sold))).ToArray();
        var sold = shops.Sum(one => one.Sold);
        return new Dictionary<string, double>
        {
            ["wape"] = products.Sum(one => Math.Abs(one.Expected - one.Sold)) / sold,
            ["shop wape"] = shops.Sum(one => Math.Abs(one.Expected - one.Sold)) / sold,
            ["bias"] = (shops.Sum(one => one.Expected) / sold) - 1,
        };
    }

    private static EvaluatedModel Row(string name, Dictionary<string, double> metrics) => new(name, metrics, 0, 0, 0);

    private static double Share<T>(T[] all, Func<T, bool> predicate) => (double)all.Count(predicate) / all.Length;
}

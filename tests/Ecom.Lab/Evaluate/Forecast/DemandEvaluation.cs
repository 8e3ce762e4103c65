namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Back-tests the forecasting service on a shop's sales. The last origin is followed by four full weeks. All products
/// count, also those without a forecast. Intervals are scored for those that have one.
/// </summary>
internal sealed class DemandEvaluation(
    ShopDemand shop, int origins, int daysApart, int threads, CancellationToken cancellation)
{
    private const string Served = PeriodScore.Served;
    private const string New = "new, ";
    private const int Month = DemandOutcome.Month;
    private const int Week = 7;

    // The plain rule needs these days.
    private const int MinDays = 2 * Month;

    private static readonly (string Name, int First, int Days)[] _periods =
    [
        ("", 0, Month), ("8 days, ", 0, 8), ("90 days, ", 0, 90), ("month 3, ", 63, Month), ("month 6, ", 154, Month),
        ("month 12, ", 336, Month), ("year, ", 0, DemandOutcome.Year),
    ];

    private static readonly string[] _rules = [Served, PeriodScore.Mean28, PeriodScore.Mean56, PeriodScore.LastYear];

    public async Task<EvaluationResult> RunAsync()
    {
        var meter = new Meter();
        var dates = await ScoreDatesAsync(shop);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        if (Pool(dates, "", Served) is not { } served)
        {
            throw new SetupException(
                $"{shop.Name}: sales in eight weeks and in the four after them are needed, and so a longer history.");
        }

        var intervals = dates.SelectMany(date => date.Intervals.Select(row => (Row: row, date.Forecasts)))
            .GroupBy(one => one.Row.Model)
            .ToDictionary(rows => rows.Key, rows => rows
                .SelectMany(one => one.Row.Metrics, (one, metric) => (metric.Key, metric.Value, one.Forecasts))
                .GroupBy(one => one.Key).ToDictionary(
                    metric => metric.Key,
                    metric => metric.Sum(one => one.Value * one.Forecasts) / metric.Sum(one => one.Forecasts)));
        List<EvaluatedModel> rows =
        [
            new(Served, served.Concat(intervals[Served]).ToDictionary(), wall, cpu, 0),
            .. from period in _periods.Select(one => one.Name).Append(New)
               from rule in _rules
               let metrics = Pool(dates, period, rule)
               where metrics is not null && period + rule != Served
               select Row(period + rule, metrics),
            .. intervals.Where(row => row.Key != Served).Select(row => Row(row.Key, row.Value)),
        ];

        // The simulated orders carry no prices here, so the service cannot find the promotions either.
        if (shop.Promotions.Count > 0
            && Pool(await ScoreDatesAsync(shop with { Promotions = [] }), "", Served) is { } blind)
        {
            rows.Add(Row("promotions not entered", blind));
        }

        var title = $"{shop.Name}, totals of four weeks, {dates.Sum(date => date.Forecasts):N0} forecasts from "
            + $"{dates.Count} dates";
        return new EvaluationResult(title, Served, [.. rows])
        {
            Use = "what the service does",
            Dates = new(
                [.. dates.Select(date => (date.Origin, Score: date.Periods[""])).Where(one => one.Score.Sold > 0)]),
        };
    }

    private async Task<List<ScoredDate>> ScoreDatesAsync(ShopDemand sales)
    {
        var (served, dates) = (new ServedForecasts(sales, threads, cancellation), new List<ScoredDate>());
        var ends = Enumerable.Range(0, origins).Select(origin => sales.Days - Month - (origin * daysApart));
        foreach (var end in ends.Where(end => end >= MinDays).Reverse())
        {
            var origin = sales.FirstDay.AddDays(end - 1);
            DemandOutcome[] all =
            [
                .. sales.Products.Zip(
                    await served.ForecastAsync(end), (product, one) => new DemandOutcome(product, origin, end, one)),
            ];
            var periods = _periods.Where(period => end + period.First + period.Days <= sales.Days).ToDictionary(
                period => period.Name,
                period => new PeriodScore(all, served.Total, period.First, period.Days));
            periods[New] = new PeriodScore(Array.FindAll(all, one => one.IsNew), new([], null), 0, Month);
            var forecast = Array.FindAll(all, one => one.Forecast is not null);
            dates.Add(new(origin, forecast.Length, periods, forecast is [] ? [] : ScoreIntervals(forecast)));
        }

        return dates;
    }

    private static EvaluatedModel[] ScoreIntervals(DemandOutcome[] forecast)
    {
        var days = Array.ConvertAll(forecast, one => one.Days);
        var metrics = ScoredForecast.Coverage(days);
        metrics["above reorder point"] = forecast.Average(one => one.IsAboveReorderPoint ? 1.0 : 0);
        var totals = Array.ConvertAll(forecast, one => one.GetTotal(0, Month));
        (metrics["shop in80"], metrics["shop in95"]) =
            ScoredTotal.Coverage(totals.Select(total => total with { Category = null }));
        if (forecast.Any(one => one.Product.Category is not null))
        {
            (metrics["category in80"], metrics["category in95"]) = ScoredTotal.Coverage(totals);
        }

        return [Row(Served, metrics), .. ScoredForecast.ByHorizon(days, Served, Week)];
    }

    private static Dictionary<string, double>? Pool(List<ScoredDate> dates, string period, string rule) =>
        PeriodScore.Pool([.. dates.Select(date => date.Periods.GetValueOrDefault(period)).OfType<PeriodScore>()], rule);

    private static EvaluatedModel Row(string name, Dictionary<string, double> metrics) => new(name, metrics, 0, 0, 0);

    // The forecasts of all dates would not fit in memory, so each date keeps only its scores.
    private sealed record ScoredDate(
        DateOnly Origin, int Forecasts, Dictionary<string, PeriodScore> Periods, EvaluatedModel[] Intervals);
}

using Ecom.Algorithms.Forecasting;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Back-tests the forecasting service on a shop's sales. The last origin is followed by four full weeks. It covers
/// products that had sold on twenty days and, separately, those on sale for less than six weeks.
/// </summary>
internal sealed class DemandEvaluation(
    ShopDemand shop, int origins, int daysApart, int threads, CancellationToken cancellation)
{
    /// <summary>The name of the row for the service's forecast.</summary>
    public const string Served = "served";

    private const string AboveReorderPoint = "above reorder point";
    private const int Month = DemandOutcome.Month;
    private const int Week = 7;

    private static readonly RecentMean _mean = new(Week, 56);

    private static readonly (string Name, int First, int Days)[] _periods =
    [
        ("8 days", 0, 8), ("90 days", 0, 90), ("month 3", 63, Month), ("month 6", 154, Month), ("month 12", 336, Month),
        ("year", 0, DemandOutcome.Year),
    ];

    public async Task<EvaluationResult> RunAsync()
    {
        var meter = new Meter();
        var all = await ForecastAllAsync(shop);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        var often = Often(all);
        if (often.Length == 0)
        {
            throw new SetupException($"{shop.Name}: no product had sold on 20 days four weeks before the end; a "
                + "longer history is needed.");
        }

        List<EvaluatedModel> rows =
        [
            .. DemandMethods.Simple.Select(method => Row(method.Name, Score(often, method, 0, Month))),
            .. ScoreLastYear("last year", often, 0, Month),
        ];
        if (shop.Promotions.Count > 0)
        {
            // The simulated orders carry no prices here, so the service cannot find the promotions either.
            var blind = Often(await ForecastAllAsync(shop with { Promotions = [] }));
            rows.Add(Row("promotions not entered", ScoreServed(blind, 0, Month)));
        }

        var ofNew = Array.FindAll(all, one => DemandOutcome.IsNew(one.Product, one.End));
        if (ofNew.Any(one => one.GetDemand(0, Month) > 0))
        {
            var servedOfNew = ScoreServed(ofNew, 0, Month);
            servedOfNew[AboveReorderPoint] = Share(ofNew, one => one.IsAboveReorderPoint);
            rows.Add(Row("new, mean", Score(ofNew, DemandPlanner.Mean, 0, Month)));
            rows.Add(Row("new, served", servedOfNew));
        }

        rows.Add(new EvaluatedModel(Served, ComputeMetrics(often, all), wall, cpu, 0));
        rows.AddRange(ScoredForecast.ByHorizon([.. often.Select(one => one.Days)], Served, Week));
        rows.AddRange(_periods.SelectMany(period => ScorePeriod(period.Name, often, period.First, period.Days)));
        return new EvaluationResult($"{shop.Name}, totals of four weeks, {often.Length:N0} cases", Served, [.. rows])
        {
            Use = "what the service does",
        };
    }

    private async Task<DemandOutcome[]> ForecastAllAsync(ShopDemand sales)
    {
        var (served, outcomes) = (new ServedForecasts(sales, threads, cancellation), new List<DemandOutcome>());
        var ends = Enumerable.Range(0, origins).Select(origin => sales.Days - Month - (origin * daysApart));
        foreach (var end in ends.Where(end => end > 0))
        {
            var forecasts = await served.ForecastAsync(
                end, product => DemandOutcome.HasSoldOften(product, end) || DemandOutcome.IsNew(product, end));
            outcomes.AddRange(sales.Products.Zip(forecasts).Where(one => one.Second is not null)
                .Select(one => new DemandOutcome(one.First, end, one.Second!)));
        }

        return [.. outcomes];
    }

    private static Dictionary<string, double> ComputeMetrics(DemandOutcome[] often, DemandOutcome[] all)
    {
        var metrics = ScoreServed(often, 0, Month)
            .Concat(ScoredForecast.Coverage([.. often.Select(one => one.Days)])).ToDictionary();
        metrics[AboveReorderPoint] = Share(often, one => one.IsAboveReorderPoint);
        var totals = all.GroupBy(one => one.End, one => one.GetTotal(0, Month)).ToArray();
        (metrics["shop in80"], metrics["shop in95"]) = ScoredTotal.Coverage(
            totals.Select(origin => origin.Select(total => total with { Category = null })));
        if (all.Any(one => one.Product.Category is not null))
        {
            (metrics["category in80"], metrics["category in95"]) = ScoredTotal.Coverage(totals);
        }

        return metrics;
    }

    private EvaluatedModel[] ScorePeriod(string name, DemandOutcome[] outcomes, int first, int days)
    {
        var known = Array.FindAll(outcomes, one => one.End + first + days <= shop.Days);
        return !known.Any(one => one.GetDemand(first, days) > 0) ? [] :
        [
            Row($"{name}, {Served}", ScoreServed(known, first, days)),
            Row($"{name}, {_mean.Name}", Score(known, _mean, first, days)),
            .. ScoreLastYear($"{name}, last year", known, first, days),
        ];
    }

    // Products without a last year get the mean, so that all rows cover the same cases.
    private static EvaluatedModel[] ScoreLastYear(string name, DemandOutcome[] outcomes, int first, int days)
    {
        double Forecast(DemandOutcome one) => one.GetLastYear(first, days) ?? one.GetBaseline(_mean, first, days);
        return outcomes.All(one => one.End + first >= DemandOutcome.Year)
            ? [Row(name, Accuracy([.. outcomes.Select(one => (Forecast(one), one.GetDemand(first, days)))]))]
            : [];
    }

    private static Dictionary<string, double> ScoreServed(DemandOutcome[] outcomes, int first, int days)
    {
        var totals = Array.ConvertAll(outcomes, one => one.GetTotal(first, days));
        var metrics = Accuracy([.. totals.Select(one => (one.Forecast.Expected, one.Sold))]);
        metrics["total in80"] = Share(totals, one => one.Sold >= one.Forecast.Low80 && one.Sold <= one.Forecast.High80);
        metrics["total in95"] = Share(totals, one => one.Sold >= one.Forecast.Low95 && one.Sold <= one.Forecast.High95);
        return metrics;
    }

    private static Dictionary<string, double> Score(DemandOutcome[] all, IForecaster method, int first, int days) =>
        Accuracy([.. all.Select(one => (one.GetBaseline(method, first, days), one.GetDemand(first, days)))]);

    private static Dictionary<string, double> Accuracy((double Forecast, double Sold)[] totals)
    {
        var sold = totals.Sum(one => one.Sold);
        return new Dictionary<string, double>
        {
            ["wape"] = totals.Sum(one => Math.Abs(one.Forecast - one.Sold)) / sold,
            ["bias"] = (totals.Sum(one => one.Forecast) / sold) - 1,
        };
    }

    private static DemandOutcome[] Often(DemandOutcome[] outcomes) =>
        Array.FindAll(outcomes, one => DemandOutcome.HasSoldOften(one.Product, one.End));

    private static EvaluatedModel Row(string name, Dictionary<string, double> metrics) => new(name, metrics, 0, 0, 0);

    private static double Share<T>(T[] all, Func<T, bool> predicate) => (double)all.Count(predicate) / all.Length;
}

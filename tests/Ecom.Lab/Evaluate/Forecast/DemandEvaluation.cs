namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Back-tests the forecasting service's configuration on a shop's sales. Origins are two weeks apart, and the last is
/// followed by four full weeks. It covers products that had sold on twenty days and, separately, those on sale for less
/// than six weeks.
/// </summary>
internal sealed class DemandEvaluation(ShopDemand shop, int origins, int threads, CancellationToken cancellation)
{
    /// <summary>The name of the row for the service's forecast.</summary>
    public const string Served = "served";

    private const string AboveReorderPoint = "above reorder point";
    private const int Horizon = ShopAtOrigin.Horizon;
    private const int Week = 7;

    // The maximum degree of parallelism in PLINQ.
    private const int MaxThreads = 512;

    public EvaluationResult Run()
    {
        var meter = new Meter();
        var all = ForecastAll(shop);
        DemandOutcome[] often = [.. all.Where(one => one.HasSoldOften)];
        if (often.Length == 0)
        {
            throw new SetupException($"{shop.Name}: no product had sold on 20 days four weeks before the end; a "
                + "longer history is needed.");
        }

        var served = new EvaluatedModel(Served, ComputeMetrics(often, all), meter.WallSeconds, meter.CpuSeconds, 0);
        var rows = often[0].Others.Keys.Select(name => Row(name, Accuracy(often, one => one.Others[name]))).ToList();
        if (shop.Promotions is not null)
        {
            DemandOutcome[] blind = [.. ForecastAll(shop with { Promotions = null }).Where(one => one.HasSoldOften)];
            rows.Add(Row("promotions not entered", Accuracy(blind, one => one.Served)));
        }

        DemandOutcome[] ofNew = [.. all.Where(one => one.IsNew)];
        if (ofNew.Sum(one => one.Total.Sold) > 0)
        {
            var servedOfNew = Accuracy(ofNew, one => one.Served);
            servedOfNew[AboveReorderPoint] = Share(ofNew, one => one.IsAboveReorderPoint);
            rows.Add(Row("new, mean", Accuracy(ofNew, one => one.Others["mean"])));
            rows.Add(Row("new, served", servedOfNew));
        }

        return new EvaluationResult(
            $"{shop.Name}, totals of four weeks, {often.Length:N0} cases",
            Served,
            [.. rows, served, .. ScoredForecast.ByHorizon([.. often.Select(one => one.Days)], Served, Week)])
        {
            Use = "what the service does",
        };
    }

    private static Dictionary<string, double> ComputeMetrics(DemandOutcome[] often, DemandOutcome[] all)
    {
        var metrics = Accuracy(often, one => one.Served)
            .Concat(ScoredForecast.Coverage([.. often.Select(one => one.Days)])).ToDictionary();
        metrics["total in80"] = Share(
            often, one => one.Total.Sold >= one.Total.Forecast.Low80 && one.Total.Sold <= one.Total.Forecast.High80);
        metrics["total in95"] = Share(
            often, one => one.Total.Sold >= one.Total.Forecast.Low95 && one.Total.Sold <= one.Total.Forecast.High95);
        metrics[AboveReorderPoint] = Share(often, one => one.IsAboveReorderPoint);
        var totals = all.GroupBy(one => one.End, one => one.Total).ToArray();
        (metrics["shop in80"], metrics["shop in95"]) = ScoredTotal.Coverage(
            totals.Select(origin => origin.Select(total => total with { Category = null })));
        if (all.Any(one => one.Total.Category is not null))
        {
            (metrics["category in80"], metrics["category in95"]) = ScoredTotal.Coverage(totals);
        }

        return metrics;
    }

    private DemandOutcome[] ForecastAll(ShopDemand sales) =>
    [
        .. Enumerable.Range(0, origins)
            .Select(origin => sales.Days - Horizon - (origin * 2 * Week))
            .Where(end => end > 0)
            .SelectMany(end => Forecast(sales, end)),
    ];

    private DemandOutcome[] Forecast(ShopDemand sales, int end)
    {
        var products = sales.Products.Index().Where(one => one.Item.AsSpan(0, end).ContainsAnyExcept(0))
            .Select(one => (
                Seen: ObservedDemand.Create(sales, one.Index, [.. one.Item[..end].Cast<double?>()], Horizon),
                Future: one.Item[end..(end + Horizon)]))
            .ToArray();
        var known = new ShopAtOrigin([.. products.Select(one => one.Seen)], cancellation);
        return
        [
            .. products.AsParallel().AsOrdered().WithDegreeOfParallelism(Math.Min(threads, MaxThreads))
                .WithCancellation(cancellation)
                .Select(one => DemandOutcome.Create(known, end, one.Seen, one.Future)).OfType<DemandOutcome>(),
        ];
    }

    private static EvaluatedModel Row(string name, Dictionary<string, double> metrics) => new(name, metrics, 0, 0, 0);

    private static double Share(DemandOutcome[] outcomes, Func<DemandOutcome, bool> predicate) =>
        (double)outcomes.Count(predicate) / outcomes.Length;

    private static Dictionary<string, double> Accuracy(DemandOutcome[] outcomes, Func<DemandOutcome, double> forecast)
    {
        var sold = outcomes.Sum(one => one.Total.Sold);
        return new Dictionary<string, double>
        {
            ["wape"] = outcomes.Sum(one => Math.Abs(forecast(one) - one.Total.Sold)) / sold,
            ["bias"] = (outcomes.Sum(forecast) / sold) - 1,
        };
    }
}

using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;
using Ecom.Cli.Simulator;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Predicts the first orders in the last 90 days of a simulated shop from the time before.</summary>
/// <remarks>Simulated people register only at the checkout, so here each is known from their first visit.</remarks>
internal static class FirstOrderEvaluation
{
    private const long Hour = 3_600_000;
    private const long Day = 24 * Hour;

    private static readonly DateTimeOffset _end = new(2025, 10, 1, 12, 0, 0, TimeSpan.Zero);

    public static EvaluationResult Run(int historyDays, int seed)
    {
        var options = new ShopOptions { Customers = 5_000, Days = historyDays + 90, Seed = seed };
        var shop = ShopSimulator.Generate(options, _end);
        var browsers = shop.Events.GroupBy(one =>
            one.Parse().TryGetProperty("anonymousId", out var id) ? id.GetString() : one.CustomerId);
        Prospect[] all =
        [
            .. browsers.GroupBy(events => events.Max(one => one.CustomerId) ?? events.Key)
                .Select(person => ToProspect(person.SelectMany(events => events).OrderBy(one => one.At))),
        ];
        var cut = _end.AddDays(-90).ToUnixTimeMilliseconds();
        var (fitted, tested) = (FirstOrderModel.Fit(all, cut), FindWaiting(all, cut));
        var earlierRates = (GetEarlierRate(30), GetEarlierRate(90));
        (string Name, Func<Prospect, (double, double)> Predict)[] models =
        [
            ("base rate", _ => earlierRates),
            ("prior", one => FirstOrderModel.Prior.Predict(one, cut)),
            ("service", one => fitted.Predict(one, cut)),
        ];
        var results = models.SelectMany(model => new[]
        {
            Measure(model.Name, 30, Array.ConvertAll(tested, one => model.Predict(one).Item1)),
            Measure(model.Name, 90, Array.ConvertAll(tested, one => model.Predict(one).Item2)),
        });
        return new EvaluationResult($"{tested.Length} simulated customers", "service, 30 days", [.. results]);

        double GetEarlierRate(int days) =>
            FindWaiting(all, cut - (days * Day)).Average(one => one.FirstOrderMs < cut ? 1.0 : 0);

        EvaluatedModel Measure(string name, int days, double[] scores)
        {
            var ordered = Array.ConvertAll(tested, one => one.FirstOrderMs < cut + (days * Day));
            var metrics = new Dictionary<string, double>
            {
                ["auc"] = BinaryMetrics.Auc(scores, ordered),
                ["brier"] = scores.Zip(ordered, (score, did) => Math.Pow(score - (did ? 1 : 0), 2)).Average(),
                ["expected"] = scores.Sum(),
                ["ordered"] = ordered.Count(did => did),
            };
            return new EvaluatedModel($"{name}, {days} days", metrics, 0, 0, 0);
        }
    }

    private static Prospect[] FindWaiting(Prospect[] all, long at) =>
        Array.FindAll(all, one => one.KnownMs < at && (one.FirstOrderMs ?? at) >= at);

    private static Prospect ToProspect(IEnumerable<ShopEvent> events)
    {
        var times = events.Select(one => (one.Name, At: one.At.ToUnixTimeMilliseconds())).ToArray();
        var visits = times.Where(one => one.Name.StartsWith("Product", StringComparison.Ordinal))
            .GroupBy(one => one.At / Hour * Hour, one => one.Name)
            .Select(hour => new CustomerVisit(hour.Key, hour.Key, 0, hour.Count(name => name == "Product Added"), 0));
        var ordered = times.Where(one => one.Name == "Order Completed").Min(one => (long?)one.At);
        return new Prospect(times[0].At, times[0].At, [.. visits], ordered);
    }
}

using Ecom.Algorithms.Numerics;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Lab.Evaluate;

/// <summary>
/// Runs the ranking protocol: tunes on the validation data, fits on training and validation data, and evaluates on the
/// test data once.
/// </summary>
/// <remarks>
/// All items except the user's known ones are ranked. Relevance is binary, and the ideal ranking is cut at min(k, test
/// items).
/// </remarks>
internal sealed class RankingRun(
    RankingData data, TuningOptions options, Action<string> report, CancellationToken cancellation)
{
    /// <summary>Name of the default model's row.</summary>
    public const string Default = "blend";

    /// <summary>Name of the row of the default model with lists re-ranked for diversity.</summary>
    public const string Diverse = "blend, diverse";

    /// <summary>Baselines, every tuned method, the blend, which is the default, and its diverse lists.</summary>
    public IReadOnlyList<EvaluatedModel> Run()
    {
        ReportCost();
        var rows = new List<EvaluatedModel>
        {
            Measure("popularity", () => new MethodConfig("popularity", new Dictionary<string, double>())
                .Fit(data.All, options.Threads, options.Seed, cancellation)),
            Measure("item-knn", () => new MethodConfig("item-knn", new Dictionary<string, double>())
                .Fit(data.All, options.Threads, options.Seed, cancellation)),
            // The settings that other libraries are timed with.
            Measure("als, 64 factors, 15 iterations", () => new MethodConfig(
                "als", new Dictionary<string, double> { ["iterations"] = 15 })
                .Fit(data.All, options.Threads, options.Seed, cancellation)),
        };
        var meter = new Meter();
        // If tuning takes far longer than predicted, the machine is too slow to reach the same model in a reasonable
        // time.
        var (started, limit) = (TimeProvider.System.GetTimestamp(), 10 * options.Budget);
        var tuned = RecommenderTuning.Tune(
            data.Known,
            data.Validation,
            data.ExcludedWhileTuning,
            options with { ShouldStop = () => TimeProvider.System.GetElapsedTime(started) > limit },
            new Reported(report),
            cancellation);
        report($"tuned in {meter.WallSeconds:F1} s, {meter.CpuSeconds:F1} s of processor time");
        foreach (var single in tuned.Single)
        {
            rows.Add(Measure(
                "tuned " + single.Config, () => WithRecency(single.Config, tuned.Recency), single.Config.Parameters));
        }

        meter = new Meter();
        var blend = tuned.Fit(data.All, options.Threads, options.Seed, cancellation);
        var fitted = (meter.WallSeconds, meter.CpuSeconds);
        var plain = Measure(Default, fitted, (users, excluded) => Ranking.All(
            blend, data.All.Histories, users, excluded, RankingScores.Long, options.Threads, cancellation));
        rows.Add(plain);
        rows.Add(Against(plain, MeasureDiverse(blend, fitted)));
        return rows;
    }

    private void ReportCost()
    {
        foreach (var (model, cost) in RecommenderTuning.EstimateCost(DataShape.Measure(data.Known.Matrix), options))
        {
            report($"{model}: about {cost.TimeAt(MatrixBenchmark.MeasureGigaflops(1) * 1e9).TotalSeconds:F1} s "
                + $"of a core and {cost.Bytes >> 20} MiB"
                + (model == Default ? " for the search and its result" : " a fit"));
        }
    }

    // Popularity comes from the training data, and the strength is the placements' default.
    private EvaluatedModel MeasureDiverse(IRecommender blend, (double Wall, double Cpu) fitted)
    {
        var wanted = new float[data.All.ItemIds.Count];
        new MethodConfig("popularity", new Dictionary<string, double>())
            .Fit(data.All, options.Threads, options.Seed, cancellation)
            .Score(History.Empty, wanted);
        var popular = Diversity.FindPopular(wanted);
        return Measure(Diverse, fitted, (users, excluded) => Ranking.AllDiverse(
            blend,
            data.All.Histories,
            users,
            excluded,
            popular,
            Diversity.DefaultStrength,
            RankingScores.Long,
            options.Threads,
            cancellation));
    }

    private static EvaluatedModel Against(EvaluatedModel plain, EvaluatedModel diverse)
    {
        double Change(string metric) => plain.Metrics[metric] is > 0 and var before
            ? (diverse.Metrics[metric] / before) - 1
            : 0;
        return diverse with
        {
            Metrics = new Dictionary<string, double>(diverse.Metrics)
            {
                ["ndcgLoss"] = -Change("ndcg@10"),
                ["coverageGain"] = Change("coverage@20"),
            },
        };
    }

    // Use a blend of one, so that a single method gets the same recency decay as the blend.
    private IRecommender WithRecency(MethodConfig config, float recency) => new Blend(
        [config.Fit(data.All, options.Threads, options.Seed, cancellation)], [1], recency);

    private EvaluatedModel Measure(
        string name, Func<IRecommender> fit, IReadOnlyDictionary<string, double>? parameters = null)
    {
        var meter = new Meter();
        var model = fit();
        return Measure(name, (meter.WallSeconds, meter.CpuSeconds), (users, excluded) => Ranking.All(
            model, data.All.Histories, users, excluded, RankingScores.Long, options.Threads, cancellation)) with
        {
            Parameters = parameters,
        };
    }

    private EvaluatedModel Measure(
        string name, (double Wall, double Cpu) fitted, Func<int[], Interactions, int[][]> rank)
    {
        var meter = new Meter();
        var metrics = RankingScores.Compute(data, rank, meter);
        report($"{name}: " + string.Join(", ", metrics.Select(metric => $"{metric.Key} {metric.Value:F4}")));
        return new EvaluatedModel(name, metrics, fitted.Wall, fitted.Cpu, meter.WallSeconds);
    }

    private sealed class Reported(Action<string> report) : IProgress<string>
    {
        public void Report(string value) => report(value);
    }
}

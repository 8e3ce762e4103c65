using Ecom.Algorithms.Numerics;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Deep;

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

    private readonly TrainingSet _all = data.All with { Networks = new NetworkTrainer() };
    private readonly HistorySet _histories = (data.TestInput ?? data.All).Histories;
    private readonly Dictionary<string, (double Wall, double Cpu)> _fitTimes = [];

    /// <summary>The reason for each method that <see cref="Run"/> did not try.</summary>
    public IReadOnlyDictionary<string, string>? Skipped { get; private set; }

    /// <summary>Baselines, every tuned method, the blend, which is the default, and its diverse lists.</summary>
    public IReadOnlyList<EvaluatedModel> Run()
    {
        ReportCost();
        var rows = new List<EvaluatedModel>
        {
            Measure("popularity", Fit(MethodConfig.Create("popularity"))),
            Measure("item-knn", Fit(MethodConfig.Create("item-knn"))),
            // The settings that other libraries are timed with.
            Measure("als, 64 factors, 15 iterations", Fit(MethodConfig.Create("als", ("iterations", 15)))),
        };
        var meter = new Meter();
        // If tuning takes far longer than predicted, the machine is too slow to reach the same model in a reasonable
        // time.
        var (started, limit) = (TimeProvider.System.GetTimestamp(), 10 * options.Budget);
        var tuned = RecommenderTuning.Tune(
            data.Known with { Networks = _all.Networks },
            ValidationSet.Create(data.ValidationInput ?? data.Known, data.Validation, data.ExcludedWhileTuning),
            options with { ShouldStop = () => TimeProvider.System.GetElapsedTime(started) > limit },
            report,
            cancellation);
        report($"tuned in {meter.WallSeconds:F1} s, {meter.CpuSeconds:F1} s of processor time");
        Skipped = tuned.Skipped;
        var models = new FittedModels(_all, options.Threads, options.Seed, cancellation);
        foreach (var config in tuned.Single.Select(single => single.Config))
        {
            // A blend of one gives a single method the same recency decay as the blend.
            var (model, time) = Fit(config, tuned.Members.Any(member => member.Kind == config.Kind) ? models : null);
            var row = Measure("tuned " + config, (new Blend([model], [1], tuned.Recency), time));
            rows.Add(row with { Parameters = config.Parameters });
        }

        var members = tuned.Members.Select(member => Fit(member, models)).ToList();
        var blend = new Blend(members.ConvertAll(member => member.Model), tuned.Weights, tuned.Recency);
        var fitted = (members.Sum(member => member.Time.Wall), members.Sum(member => member.Time.Cpu));
        var plain = Measure(Default, (blend, fitted));
        rows.Add(plain);
        rows.Add(Against(plain, MeasureDiverse(blend, fitted)));
        return rows;
    }

    private void ReportCost()
    {
        var speed = MatrixBenchmark.MeasureGigaflops(1) * 1e9;
        foreach (var (model, cost) in RecommenderTuning.EstimateCost(DataShape.Measure(data.Known.Matrix), options))
        {
            report($"{model}: about {cost.TimeAt(speed).TotalSeconds:F1} s "
                + $"of a core and {cost.Bytes >> 20} MiB"
                + (model == Default ? " for the search and its result" : " a fit"));
        }
    }

    // Popularity comes from the training data, and the strength is the placements' default.
    private EvaluatedModel MeasureDiverse(IRecommender blend, (double Wall, double Cpu) fitted)
    {
        var wanted = new float[data.All.ItemIds.Count];
        Fit(MethodConfig.Create("popularity")).Model.Score(History.Empty, wanted);
        var popular = Diversity.FindPopular(wanted);
        return Measure(Diverse, fitted, (users, excluded) => Ranking.All(
            blend,
            _histories,
            users,
            excluded,
            Diversity.Pool,
            options.Threads,
            pool => Diversity.Rank(pool, popular, Diversity.DefaultStrength, RankingScores.Long),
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

    // A model that is reused reports the time of its first fit.
    private (IRecommender Model, (double Wall, double Cpu) Time) Fit(MethodConfig config, FittedModels? models = null)
    {
        var meter = new Meter();
        var model = models?.Get(config) ?? config.Fit(_all, options.Threads, options.Seed, cancellation);
        _fitTimes.TryAdd(config.ToString(), (meter.WallSeconds, meter.CpuSeconds));
        return (model, _fitTimes[config.ToString()]);
    }

    private EvaluatedModel Measure(string name, (IRecommender Model, (double Wall, double Cpu) Time) fitted) =>
        Measure(name, fitted.Time, (users, excluded) => Ranking.All(
            fitted.Model, _histories, users, excluded, RankingScores.Long, options.Threads, null, cancellation));

    private EvaluatedModel Measure(
        string name, (double Wall, double Cpu) fitted, Func<int[], Interactions, int[][]> rank)
    {
        var meter = new Meter();
        var metrics = RankingScores.Compute(data, rank, meter);
        report($"{name}: " + string.Join(", ", metrics.Select(metric => $"{metric.Key} {metric.Value:F4}")));
        return new EvaluatedModel(name, metrics, fitted.Wall, fitted.Cpu, meter.WallSeconds);
    }
}

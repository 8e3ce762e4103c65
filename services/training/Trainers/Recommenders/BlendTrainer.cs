using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>
/// Trains the default recommender, which tunes its methods within a work budget and blends them by their validation
/// results.
/// </summary>
/// <remarks>
/// Settings and weights are chosen once per run, on the newest share of the training set. The final fit reuses them,
/// and so does a later run that measures this version as champion. The search is limited by predicted work rather than
/// elapsed time. The same data, options and seed therefore give the same blend, unless the run's log says that the
/// search was cut short.
/// </remarks>
internal sealed class BlendTrainer : RecommenderTrainer
{
    public const string TrainerName = "blend";

    private const double TimeLimitFactor = 10;
    private const float UntunedRecency = 0.9f;

    private static readonly double?[] _halfLifeDays = [null, 120, 30];

    public override string Name => TrainerName;

    public override IReadOnlyList<string> Baselines => [PopularityTrainer.TrainerName, ItemNeighbours.KindName];

    public override bool LearnsMix => true;

    public override TrainerOptions ReadOptions(JsonElement? given) => TrainerOptionsReader.Read<BlendOptions>(given);

    protected override IReadOnlyList<ModelCost> Predict(DataShape shape, RecommenderOptions options) =>
        options.Settled?.Blend is { } blend
            ? [new ModelCost(Name, RecommenderTuning.EstimateCost(shape, blend))]
            : RecommenderTuning.EstimateCost(shape, ToTuning((BlendOptions)options));

    protected override RecommenderOptions Tune(
        RecommenderData data,
        RecommenderOptions options,
        int threads,
        Action<string> report,
        CancellationToken cancellation)
    {
        var own = (BlendOptions)options;
        var split = new ValidationSplit(data, own.ValidationShare, own.Seed);
        var weighting = new TunedConfig
        {
            EventWeights = LearntWeights.Learn(split, threads, report, cancellation) ?? LearntWeights.GetDefaults(data),
        };
        if (split.IsTooSmall)
        {
            report($"too few visitors to choose settings on ({split.Visitors} of {ReplayRow.MinVisitors}), "
                + "so the blend has fixed members");
            return own with { Settled = weighting with { Blend = CreateUntuned(data) } };
        }

        report($"choosing settings on the steps of {split.Visitors} visitors");
        weighting = _halfLifeDays.Select(days => weighting with { HalfLifeDays = days })
            .MaxBy(trial => split.RunTrial(trial, threads, cancellation))!;

        // On a machine ten times slower than predicted, finishing in time matters more than a reproducible model.
        var started = TimeProvider.System.GetTimestamp();
        var limit = TimeLimitFactor * TimeSpan.FromSeconds(own.SearchSeconds);
        var tuned = RecommenderTuning.Tune(
            split.CreateTrainingSet(weighting),
            split.CreateCases(weighting.EventWeights),
            ToTuning(own) with
            {
                Threads = threads,
                ShouldStop = () => TimeProvider.System.GetElapsedTime(started) > limit,
            },
            report,
            cancellation);
        return own with { Settled = weighting with { Blend = tuned } };
    }

    protected override IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation)
    {
        var own = (BlendOptions)options;
        var tuned = own.Settled?.Blend
            ?? throw new InvalidOperationException("A blend must be tuned before it is fitted.");
        Libtorch.LoadFor(tuned.Members, data.OnStage);
        return tuned.Fit(data.Decay(own.Settled.HalfLifeDays).ToTrainingSet(), threads, own.Seed, cancellation);
    }

    private static TunedBlend CreateUntuned(RecommenderData data)
    {
        (string Method, float Weight)[] members = data.Attributes is null
            ? [(ItemNeighbours.KindName, 1)]
            : [(ItemNeighbours.KindName, 1), (ContentSimilarity.KindName, 0.25f)];
        return new TunedBlend
        {
            Members = [.. members.Select(member => MethodConfig.Create(member.Method))],
            Weights = [.. members.Select(member => member.Weight)],
            Recency = UntunedRecency,
            Ndcg = 0,
            Single = [],
        };
    }

    private static TuningOptions ToTuning(BlendOptions options) => new()
    {
        Budget = TimeSpan.FromSeconds(options.SearchSeconds),
        MaxBytes = options.MostMegabytes * 1024L * 1024,
        Seed = options.Seed,
    };
}

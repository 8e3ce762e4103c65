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

    // Events that do not predict later purchases still show what a visitor looks at next, so no kind is dropped.
    private const double MinEventWeight = 0.03;

    public override string Name => TrainerName;

    public override IReadOnlyList<string> Baselines => [PopularityTrainer.TrainerName, ItemNeighbours.KindName];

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
        var split = SplitValidation(data, own.ValidationShare);
        if (split.IsEmpty)
        {
            throw new TrainingException(
                "Nothing to choose settings on: in the newest part no customer with a history chose a new product. "
                + "Import a longer history, or set validationShare so that the cut lies between events.");
        }

        var weights = LearntWeights.Learn(split, own, threads, report, cancellation)
            ?.ToDictionary(pair => pair.Key, pair => Math.Max(pair.Value, MinEventWeight));
        // On a machine ten times slower than predicted, finishing in time matters more than a reproducible model.
        var started = TimeProvider.System.GetTimestamp();
        var limit = TimeLimitFactor * TimeSpan.FromSeconds(own.SearchSeconds);
        var known = split.Known.With(weights).ToTrainingSet();
        var tuned = RecommenderTuning.Tune(
            known,
            ValidationSet.Create(known, split.Targets, split.Excluded) with
            {
                NextSteps = NextSteps.Sample(data.With(weights), split.Cut, own.Seed),
            },
            ToTuning(own) with
            {
                Threads = threads,
                ShouldStop = () => TimeProvider.System.GetElapsedTime(started) > limit,
            },
            report,
            cancellation);
        return own with { Settled = new TunedConfig { Blend = tuned, EventWeights = weights } };
    }

    protected override IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation)
    {
        var own = (BlendOptions)options;
        var tuned = own.Settled?.Blend
            ?? throw new InvalidOperationException("A blend must be tuned before it is fitted.");
        Libtorch.LoadFor(tuned.Members, data.OnStage);
        return tuned.Fit(data.ToTrainingSet(), threads, own.Seed, cancellation);
    }

    private static TuningOptions ToTuning(BlendOptions options) => new()
    {
        Budget = TimeSpan.FromSeconds(options.SearchSeconds),
        MaxBytes = options.MostMegabytes * 1024L * 1024,
        Seed = options.Seed,
    };
}

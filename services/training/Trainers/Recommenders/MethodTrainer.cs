using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>Trains one registered method with the parameters that its options give.</summary>
internal sealed class MethodTrainer<TOptions>(string name) : RecommenderTrainer
    where TOptions : MethodOptions, new()
{
    private const double ValidationShare = 0.15;

    public override string Name => name;

    public bool LearnsEventWeights { get; init; }

    public override TrainerOptions ReadOptions(JsonElement? given) => TrainerOptionsReader.Read<TOptions>(given);

    public override Task<TrainingResult> TrainAsync(
        TrainingTask task,
        DataSource source,
        Stream artefact,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        // Fail before spending a long time reading data.
        Libtorch.LoadFor([MethodConfig.Create(name)], stage => progress.Report(0, stage));
        return base.TrainAsync(task, source, artefact, progress, cancellation);
    }

    protected override IReadOnlyList<ModelCost> Predict(DataShape shape, RecommenderOptions options) =>
        [new ModelCost(name, ToConfig(options).EstimateFit(shape))];

    protected override RecommenderOptions Tune(
        RecommenderData data,
        RecommenderOptions options,
        int threads,
        Action<string> report,
        CancellationToken cancellation) =>
        LearnsEventWeights
        && LearntWeights.Learn(new(data, ValidationShare, options.Seed), threads, report, cancellation) is { } weights
            ? options with { Settled = new TunedConfig { EventWeights = weights } }
            : options;

    protected override IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation)
    {
        // As the champion in another trainer's run, this may be the first use of libtorch.
        var config = ToConfig(options);
        Libtorch.LoadFor([config], data.OnStage);
        return config.Fit(data.ToTrainingSet(), threads, options.Seed, cancellation);
    }

    private MethodConfig ToConfig(TrainerOptions options) =>
        MethodConfig.Create(name, ((TOptions)options).ToParameters());
}

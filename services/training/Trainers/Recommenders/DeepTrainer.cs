using Ecom.Algorithms.Deep;
using Ecom.Algorithms.Recommendation;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>The base class of trainers that need libtorch. They fail immediately if it cannot be loaded.</summary>
internal abstract class DeepTrainer : RecommenderTrainer
{
    /// <summary>Name of <see cref="TrainingOptions.TorchPath"/> in the training process.</summary>
    public const string TorchPathVariable = "Training__TorchPath";

    public override Task<TrainingResult> TrainAsync(
        TrainingTask task,
        DataSource source,
        Stream artefact,
        TrainingProgress progress,
        CancellationToken cancellation)
    {
        // Fail before spending a long time reading data.
        LoadTorch();
        return base.TrainAsync(task, source, artefact, progress, cancellation);
    }

    protected sealed override IReadOnlyList<ModelCost> Predict(DataShape shape, RecommenderOptions options) =>
        [new ModelCost(Name, EstimateCost(shape, options))];

    protected sealed override IRecommender Fit(
        RecommenderData data, TrainerOptions options, int threads, CancellationToken cancellation)
    {
        // As the champion or a baseline in another trainer's run, this may be the first use of libtorch.
        LoadTorch();
        return Fit(data, options, (_, stage) => data.OnStage?.Invoke(stage), cancellation);
    }

    /// <summary>Returns an upper bound on the cost of a fit.</summary>
    protected abstract TrainingCost EstimateCost(DataShape shape, RecommenderOptions options);

    /// <summary>Fits the network.</summary>
    /// <param name="data">The training data.</param>
    /// <param name="options">This trainer's options.</param>
    /// <param name="onEpoch">Called with the progress and the stage.</param>
    /// <param name="cancellation">Stops the fit.</param>
    protected abstract IRecommender Fit(
        RecommenderData data, TrainerOptions options, Action<double, string> onEpoch, CancellationToken cancellation);

    // Uses one thread, because with more the same seed would not produce identical bytes.
    public static void LoadTorch()
    {
        try
        {
            var path = Environment.GetEnvironmentVariable(TorchPathVariable);
            TorchRuntime.Load(string.IsNullOrEmpty(path) ? null : path, threads: 1);
        }
        catch (TorchUnavailableException unavailable)
        {
            throw new TrainingException(unavailable.Message);
        }
    }
}

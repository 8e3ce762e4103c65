using Ecom.Algorithms.Recommendation;

namespace Ecom.Training.Deep;

/// <summary>Settings of <see cref="NeuralCollaborativeFiltering"/>.</summary>
internal sealed record NeuralCollaborativeFilteringOptions
{
    /// <summary>
    /// The length of each half of an embedding, at least 1. The two layers have twice and once as many units. Default
    /// 32.
    /// </summary>
    public int Factors { get; init; } = 32;

    /// <summary>The number of negative samples per history item, at least 1. Default 4.</summary>
    public int Negatives { get; init; } = 4;

    /// <summary>Adam's learning rate. Default 0.002.</summary>
    public double LearningRate { get; init; } = 0.002;

    /// <summary>The number of histories per step, at least 1. Default 64.</summary>
    public int BatchSize { get; init; } = 64;

    /// <summary>The maximum number of epochs, at least 1. Default 30.</summary>
    public int Epochs { get; init; } = 30;

    /// <summary>Epochs without a better validation NDCG after which training stops, at least 1. Default 4.</summary>
    public int Patience { get; init; } = 4;

    /// <summary>
    /// The fraction of each history held out for early stopping, in [0, 1); 0 trains for all epochs. Default 0.2.
    /// </summary>
    public double ValidationShare { get; init; } = 0.2;

    /// <summary>The random seed. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The number of libtorch threads, at least 1. Default 1, which makes training reproducible.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>The directory of libtorch; see <see cref="TorchRuntime.Load"/>. Default null.</summary>
    public string? TorchDirectory { get; init; }

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Factors, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Negatives, 1);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(LearningRate);
        ArgumentOutOfRangeException.ThrowIfLessThan(BatchSize, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Epochs, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Patience, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(ValidationShare);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(ValidationShare, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Threads, 1);
    }
}

/// <summary>Trains neural collaborative filtering.</summary>
/// <remarks>
/// <para>
/// Source: He et al., WWW 2017 (NeuMF, log loss on sampled negatives). The user vector is built from the history's
/// items, excluding the target item (Xue et al., TOIS 2019), so no user ids are needed.
/// </para>
/// <para>
/// Cost of an epoch: O(entries · (1 + negatives) · factors²). Deterministic for a seed on one thread.
/// </para>
/// </remarks>
internal static class NeuralCollaborativeFiltering
{
    /// <summary>Finds the number of epochs by early stopping, then retrains on all data.</summary>
    /// <param name="interactions">Users × items; weights count in the user's vector.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="options">Settings.</param>
    /// <param name="progress">Called with the completed fraction and the stage.</param>
    /// <param name="cancellation">Stops the fit between two steps.</param>
    /// <exception cref="TorchUnavailableException">libtorch cannot be loaded.</exception>
    public static NeuralFactors Fit(
        Interactions interactions,
        IReadOnlyList<string> itemIds,
        NeuralCollaborativeFilteringOptions options,
        Action<double, string>? progress = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(interactions);
        ArgumentNullException.ThrowIfNull(itemIds);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        TorchRuntime.Load(options.TorchDirectory, options.Threads);
        var schedule = new TrainingSchedule(options.Epochs, options.Patience, options.ValidationShare, options.Seed);
        return (NeuralFactors)schedule.Fit(
            data => new NeuralFactorsNetwork(data, options), interactions, itemIds, progress, cancellation);
    }
}

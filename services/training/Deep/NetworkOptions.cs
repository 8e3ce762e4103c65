using Ecom.Algorithms.Recommendation;

namespace Ecom.Training.Deep;

/// <summary>The settings that all networks share.</summary>
internal abstract record NetworkOptions
{
    /// <summary>Adam's learning rate.</summary>
    public double LearningRate { get; init; }

    /// <summary>The number of histories per step, at least 1.</summary>
    public int BatchSize { get; init; }

    /// <summary>The maximum number of epochs, at least 1.</summary>
    public int Epochs { get; init; }

    /// <summary>Epochs without a better validation NDCG after which training stops, at least 1.</summary>
    public int Patience { get; init; }

    /// <summary>
    /// The fraction of each history held out for early stopping, in [0, 1); 0 trains for all epochs. Default 0.2.
    /// </summary>
    public double ValidationShare { get; init; } = 0.2;

    /// <summary>The random seed. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The directory of libtorch; see <see cref="TorchRuntime.Load"/>. Default null.</summary>
    public string? TorchDirectory { get; init; }

    /// <summary>Creates an untrained network for a matrix.</summary>
    public abstract Network CreateNetwork(Interactions data);

    public virtual void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(LearningRate);
        ArgumentOutOfRangeException.ThrowIfLessThan(BatchSize, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Epochs, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Patience, 1);
        CheckShare(ValidationShare);
    }

    protected static void CheckShare(double share)
    {
        if (!(share >= 0 && share < 1))
        {
            throw new ArgumentOutOfRangeException(nameof(share), share, "Not in [0, 1).");
        }
    }
}

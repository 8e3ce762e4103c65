namespace Ecom.Training.Deep;

/// <summary>Settings of <see cref="VariationalAutoencoder"/>.</summary>
internal sealed record VariationalAutoencoderOptions
{
    /// <summary>Width of the hidden layers, at least 1. Default 600.</summary>
    public int Hidden { get; init; } = 600;

    /// <summary>Hidden layers of the encoder, at least 1. Default 1, as Mult-VAE; RecVAE has 5.</summary>
    public int HiddenLayers { get; init; } = 1;

    /// <summary>Length of the latent vector, at least 1. Default 400.</summary>
    public int Latent { get; init; } = 400;

    /// <summary>The input dropout rate in encoder steps, in [0, 1). Default 0.7.</summary>
    public double Dropout { get; init; } = 0.7;

    /// <summary>
    /// Weight of the divergence from the prior for each item of a history (γ of RecVAE: β of a user is γ times the
    /// length of the history); at least 0. Default 0.005.
    /// </summary>
    public double Gamma { get; init; } = 0.005;

    /// <summary>
    /// The weight of the previous epoch's posterior in the prior, in [0, 0.9), which keeps the encoder from forgetting.
    /// 0 gives the standard normal prior of Mult-VAE. Default 0.75.
    /// </summary>
    public double OldPosteriorShare { get; init; } = 0.75;

    /// <summary>Passes of the encoder over the data in an epoch, at least 1. Default 3.</summary>
    public int EncoderPasses { get; init; } = 3;

    /// <summary>Adam's learning rate. Default 0.001.</summary>
    public double LearningRate { get; init; } = 0.001;

    /// <summary>The number of histories per step, at least 1. Default 250.</summary>
    public int BatchSize { get; init; } = 250;

    /// <summary>The maximum number of epochs, at least 1. Default 100.</summary>
    public int Epochs { get; init; } = 100;

    /// <summary>Epochs without a better validation NDCG after which training stops, at least 1. Default 10.</summary>
    public int Patience { get; init; } = 10;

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
        ArgumentOutOfRangeException.ThrowIfLessThan(Hidden, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(HiddenLayers, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Latent, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(Gamma);
        ArgumentOutOfRangeException.ThrowIfLessThan(EncoderPasses, 1);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(LearningRate);
        ArgumentOutOfRangeException.ThrowIfLessThan(BatchSize, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Epochs, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Patience, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Threads, 1);
        CheckShare(Dropout, below: 1);
        CheckShare(OldPosteriorShare, below: 0.9);
        CheckShare(ValidationShare, below: 1);
    }

    private static void CheckShare(double share, double below)
    {
        if (!(share >= 0 && share < below))
        {
            throw new ArgumentOutOfRangeException(nameof(share), share, $"Not in [0, {below}).");
        }
    }
}

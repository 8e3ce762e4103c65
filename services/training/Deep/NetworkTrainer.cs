using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;

namespace Ecom.Training.Deep;

/// <summary>Trains networks on one thread, because more would not give identical bytes for a seed.</summary>
/// <param name="directory">The directory of libtorch; see <see cref="TorchRuntime.Load"/>.</param>
/// <param name="onStage">Called before a download and after each epoch.</param>
internal sealed class NetworkTrainer(string? directory = null, Action<string>? onStage = null) : INetworkTrainer
{
    /// <summary>Whether <see cref="TryLoad"/> gives up instead of downloading libtorch for the first time.</summary>
    public bool IsOptional { get; init; }

    /// <inheritdoc/>
    public string? TryLoad()
    {
        if (directory is null && TorchRuntime.NeedsDownload)
        {
            if (IsOptional && !TorchRuntime.IsInstalled)
            {
                return "libtorch is not installed, and the first run of vae or ncf downloads it";
            }

            onStage?.Invoke("downloading libtorch");
        }

        try
        {
            TorchRuntime.Load(directory);
            return null;
        }
        catch (TorchUnavailableException unavailable)
        {
            return unavailable.Message;
        }
    }

    /// <inheritdoc/>
    public IRecommender Fit(MethodConfig config, TrainingSet data, int seed, CancellationToken cancellation)
    {
        var (patience, share) = config["patience"] > 0 ? ((int)config["patience"], 0.2) : (1, 0);
        NetworkOptions options = config.Kind switch
        {
            "vae" => new VariationalAutoencoderOptions
            {
                Hidden = (int)config["hidden"],
                HiddenLayers = (int)config["layers"],
                Latent = (int)config["latent"],
                Dropout = config["dropout"],
                Gamma = config["gamma"],
            },
            "ncf" => new NeuralCollaborativeFilteringOptions
            {
                Factors = (int)config["factors"],
                Negatives = (int)config["negatives"],
            },
            _ => throw new ArgumentException($"No network is called '{config.Kind}'.", nameof(config)),
        };
        options = options with
        {
            LearningRate = config["rate"],
            BatchSize = (int)config["batch"],
            Epochs = (int)config["epochs"],
            Patience = patience,
            ValidationShare = share,
            Seed = seed,
            TorchDirectory = directory,
        };
        return options.Fit(data.Matrix, data.ItemIds, onStage, cancellation);
    }
}

using Ecom.Algorithms.Recommendation;

namespace Ecom.Training.Deep;

/// <summary>Trains a variational autoencoder on histories.</summary>
/// <remarks>
/// <para>
/// Source: Liang, Krishnan, Hoffman and Jebara, "Variational autoencoders for collaborative filtering", WWW 2018
/// (multinomial likelihood, partial regularisation β), with the changes of Shenbin, Alekseev, Tutubalina, Malykh and
/// Nikolenko, "RecVAE", WSDM 2020: composite prior, β by the length of a history, encoder and decoder in turn, the
/// encoder with dropout and the decoder without.
/// </para>
/// <para>
/// Cost of an epoch: O(passes · users · (items · (hidden + latent) + layers · hidden²)).
/// Deterministic for a seed on one thread; on more, sums may differ in the last bits.
/// </para>
/// </remarks>
internal static class VariationalAutoencoder
{
    /// <summary>Finds the number of epochs by early stopping, then retrains on all data.</summary>
    /// <param name="interactions">Users × items; weights are preference strengths.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="options">Settings.</param>
    /// <param name="progress">Called with the completed fraction and the stage.</param>
    /// <param name="cancellation">Stops the fit between two steps.</param>
    /// <exception cref="TorchUnavailableException">libtorch cannot be loaded.</exception>
    public static AutoencoderRecommender Fit(
        Interactions interactions,
        IReadOnlyList<string> itemIds,
        VariationalAutoencoderOptions options,
        Action<double, string>? progress = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(interactions);
        ArgumentNullException.ThrowIfNull(itemIds);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        TorchRuntime.Load(options.TorchDirectory, options.Threads);
        var schedule = new TrainingSchedule(options.Epochs, options.Patience, options.ValidationShare, options.Seed);
        return (AutoencoderRecommender)schedule.Fit(
            data => new AutoencoderNetwork(data, options), interactions, itemIds, progress, cancellation);
    }
}

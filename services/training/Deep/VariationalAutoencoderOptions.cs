using Ecom.Algorithms.Recommendation;

namespace Ecom.Training.Deep;

/// <summary>Describes a variational autoencoder of histories.</summary>
/// <remarks>
/// <para>
/// Source: Liang, Krishnan, Hoffman and Jebara, "Variational autoencoders for collaborative filtering", WWW 2018
/// (multinomial likelihood, partial regularisation β), with the changes of Shenbin, Alekseev, Tutubalina, Malykh and
/// Nikolenko, "RecVAE", WSDM 2020: composite prior, β by the length of a history, encoder and decoder in turn, the
/// encoder with dropout and the decoder without.
/// </para>
/// <para>
/// Cost of an epoch: O(passes · users · (items · (hidden + latent) + layers · hidden²)).
/// Deterministic for a seed.
/// </para>
/// </remarks>
internal sealed record VariationalAutoencoderOptions : NetworkOptions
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

    public override Network CreateNetwork(Interactions data) => new AutoencoderNetwork(data, this);

    public override void Validate()
    {
        base.Validate();
        ArgumentOutOfRangeException.ThrowIfLessThan(Hidden, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(HiddenLayers, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Latent, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(Gamma);
        CheckShare(Dropout);
    }
}

using TorchSharp.Modules;
using static TorchSharp.torch;

namespace Ecom.Training.Deep;

/// <summary>Maps histories to the mean and log-variance of the latent vector.</summary>
/// <remarks>
/// Shenbin et al. 2020: densely connected layers. Each adds all previous layers to an affine map, then applies swish
/// and layer normalisation. With one layer, it differs from Mult-VAE's encoder only in normalisation and activation.
/// </remarks>
internal sealed class VariationalEncoder : nn.Module<Tensor, (Tensor Mean, Tensor LogVariance)>
{
    /// <summary>ε of the layer norms; as large as in the authors' code.</summary>
    public const double NormEpsilon = 0.1;

    private readonly double _dropout;

    public VariationalEncoder(int items, VariationalAutoencoderOptions options)
        : base(nameof(VariationalEncoder))
    {
        _dropout = options.Dropout;
        for (var layer = 0; layer < options.HiddenLayers; layer++)
        {
            var width = layer == 0 ? items : options.Hidden;
            Layers.append(nn.Linear(width, options.Hidden));
            Norms.append(nn.LayerNorm(options.Hidden, eps: NormEpsilon));
        }

        Mean = nn.Linear(options.Hidden, options.Latent);
        LogVariance = nn.Linear(options.Hidden, options.Latent);
        RegisterComponents();
    }

    public ModuleList<Linear> Layers { get; } = [];

    public ModuleList<LayerNorm> Norms { get; } = [];

    public Linear Mean { get; }

    public Linear LogVariance { get; }

    /// <param name="input">Histories × items, each row of length 1.</param>
    public override (Tensor Mean, Tensor LogVariance) forward(Tensor input)
    {
        var current = nn.functional.dropout(input, _dropout, training);
        Tensor? before = null;
        for (var layer = 0; layer < Layers.Count; layer++)
        {
            current = Layers[layer].forward(current);
            current = Norms[layer].forward(nn.functional.silu(before is null ? current : current.Plus(before)));
            before = before is null ? current : before.Plus(current);
        }

        return (Mean.forward(current), LogVariance.forward(current));
    }
}

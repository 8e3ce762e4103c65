using Ecom.Algorithms.Recommendation;
using TorchSharp.Modules;
using static TorchSharp.torch;

namespace Ecom.Training.Deep;

/// <summary>The trainable variational autoencoder network.</summary>
internal sealed class AutoencoderNetwork : Network
{
    // The third component of RecVAE's prior is wide (variance e^10), so that no point has negligible density.
    private const double WideShare = 0.1;
    private const double WideLogVariance = 10;

    // The weight of the previous epoch's posterior in the prior, which keeps the encoder from forgetting.
    private const double OldPosteriorShare = 0.75;
    private const int EncoderPasses = 3;

    // Fields, since a temporary scalar may be freed while libtorch reads it.
    private static readonly TorchSharp.Scalar _half = 0.5;
    private static readonly TorchSharp.Scalar _logTwoPi = Math.Log(2 * Math.PI);

    private readonly VariationalAutoencoderOptions _options;
    private readonly VariationalEncoder _encoder;
    private readonly VariationalEncoder _previousEncoder;
    private readonly Linear _decoder;
    private readonly Adam _encoderOptimiser;
    private readonly Adam _decoderOptimiser;
    private readonly Tensor _zero = zeros(1);
    private readonly Tensor _wide = tensor(new[] { (float)WideLogVariance });
    private readonly TorchSharp.Scalar _gamma;
    private readonly TorchSharp.Scalar _standardShare = Math.Log(1 - WideShare - OldPosteriorShare);
    private readonly TorchSharp.Scalar _oldShare = Math.Log(OldPosteriorShare);
    private readonly TorchSharp.Scalar _wideShare = Math.Log(WideShare);

    public AutoencoderNetwork(Interactions data, VariationalAutoencoderOptions options)
        : base(data, options)
    {
        _options = options;
        _encoder = new VariationalEncoder(data.ItemCount, options);
        _previousEncoder = new VariationalEncoder(data.ItemCount, options);
        _previousEncoder.eval();
        _previousEncoder.load_state_dict(_encoder.state_dict());
        _decoder = nn.Linear(options.Latent, data.ItemCount);
        _encoderOptimiser = new Adam(_encoder.parameters(), options.LearningRate);
        _decoderOptimiser = new Adam(_decoder.parameters(), options.LearningRate);
        _gamma = options.Gamma;
    }

    /// <inheritdoc/>
    public override void RunEpoch(CancellationToken cancellation)
    {
        _encoder.train();
        for (var pass = 0; pass < EncoderPasses; pass++)
        {
            RunPass(_encoderOptimiser, users => EncoderLoss(DenseRows.ToTensor(Data, users)), cancellation);
        }

        _encoder.eval();
        _previousEncoder.load_state_dict(_encoder.state_dict());
        RunPass(_decoderOptimiser, users => DecoderLoss(DenseRows.ToTensor(Data, users)), cancellation);
    }

    /// <inheritdoc/>
    public override Tensor Scores(ReadOnlySpan<int> users)
    {
        _encoder.eval();
        return _decoder.forward(_encoder.forward(DenseRows.Normalised(DenseRows.ToTensor(Data, users))).Mean);
    }

    /// <inheritdoc/>
    public override IRecommender Export(IReadOnlyList<string> itemIds)
    {
        using var scope = NewDisposeScope();
        var layers = Enumerable.Range(0, _options.HiddenLayers).ToArray();
        return new AutoencoderRecommender(itemIds, new AutoencoderWeights
        {
            Inputs = DenseRows.ToArray(_encoder.Layers[0].weight!.t()),
            InputBias = DenseRows.ToArray(_encoder.Layers[0].bias!),
            Deeper = [.. layers.Skip(1).Select(layer => DenseRows.ToLayer(_encoder.Layers[layer]))],
            NormScales = [.. layers.Select(layer => DenseRows.ToArray(_encoder.Norms[layer].weight!))],
            NormShifts = [.. layers.Select(layer => DenseRows.ToArray(_encoder.Norms[layer].bias!))],
            NormEpsilon = (float)VariationalEncoder.NormEpsilon,
            Mean = DenseRows.ToLayer(_encoder.Mean),
            Decoder = DenseRows.ToLayer(_decoder),
        });
    }

    /// <inheritdoc/>
    public override void Dispose()
    {
        _encoder.Dispose();
        _previousEncoder.Dispose();
        _decoder.Dispose();
        _zero.Dispose();
        _wide.Dispose();
    }

    private Tensor EncoderLoss(Tensor rows)
    {
        var input = DenseRows.Normalised(rows);
        var (mean, logVariance) = _encoder.forward(input);
        var latent = Sample(mean, logVariance);
        var likelihood = LogLikelihood(latent, rows);
        var divergence = (LogNormal(latent, mean, logVariance) - LogPrior(latent, input)).sum(1);
        return (divergence * (rows.sum(1) * _gamma) - likelihood).mean();
    }

    // The encoder is frozen, or it would adapt to this decoder instead of the next one.
    private Tensor DecoderLoss(Tensor rows)
    {
        Tensor latent;
        using (no_grad())
        {
            var (mean, logVariance) = _encoder.forward(DenseRows.Normalised(rows));
            latent = Sample(mean, logVariance);
        }

        return LogLikelihood(latent, rows).neg().mean();
    }

    private Tensor LogLikelihood(Tensor latent, Tensor rows) =>
        (nn.functional.log_softmax(_decoder.forward(latent), 1) * rows).sum(1);

    private static Tensor Sample(Tensor mean, Tensor logVariance) =>
        mean.Plus(randn_like(mean) * (logVariance * _half).exp());

    private Tensor LogPrior(Tensor latent, Tensor input)
    {
        var standard = LogNormal(latent, _zero, _zero);
        Tensor mean, logVariance;
        using (no_grad())
        {
            (mean, logVariance) = _previousEncoder.forward(input);
        }

        Tensor[] parts =
        [
            standard.Plus(_standardShare),
            LogNormal(latent, mean, logVariance).Plus(_oldShare),
            LogNormal(latent, _zero, _wide).Plus(_wideShare),
        ];
        return stack(parts, -1).logsumexp(-1);
    }

    private static Tensor LogNormal(Tensor value, Tensor mean, Tensor logVariance)
    {
        var distance = value - mean;
        return (logVariance.Plus(_logTwoPi).Plus(distance * distance / logVariance.exp()) * _half).neg();
    }
}

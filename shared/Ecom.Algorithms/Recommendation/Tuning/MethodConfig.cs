using System.Globalization;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>A method and its hyperparameters, which can be refitted on newer data.</summary>
/// <param name="Kind">The method.</param>
/// <param name="Parameters">Its parameters by name; those that are missing have the method's default.</param>
public sealed record MethodConfig(string Kind, IReadOnlyDictionary<string, double> Parameters)
{
    /// <summary>The parameter that keeps kinds of behaviour separate: 0 or 1.</summary>
    internal const string Apart = "apart";

    /// <summary>
    /// Returns the parameter name for a kind's training weight, which is also its default weight in a history.
    /// </summary>
    internal static string WeightKey(string kind) => "weight:" + kind;

    /// <summary>Returns the parameter name for a kind's weight in a history.</summary>
    internal static string ReadingKey(string kind) => "reading:" + kind;

    /// <summary>Fits the method.</summary>
    /// <param name="data">The training data.</param>
    /// <param name="threads">The number of threads. It does not affect the result.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="cancellation">Stops the fit.</param>
    /// <exception cref="ArgumentException">
    /// The method is unknown, or it is content-based and the items have no attributes.
    /// </exception>
    public IRecommender Fit(TrainingSet data, int threads, int seed, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(data);
        if (data.Kinds.Count == 1)
        {
            return FitOne(data, threads, seed, cancellation);
        }

        // The target kind has weight 1, which is also the default for the others.
        float[] weights = [1, .. data.Kinds.Skip(1).Select(kind => (float)Value(WeightKey(kind), 1))];
        var isApart = Value(Apart, 0) > 0 && weights.Count(weight => weight > 0) > 1;
        var inner = FitOne(data.WithWeights(weights, isApart), threads, seed, cancellation);
        return new BehaviourModel(
            inner,
            data.ItemIds,
            [1, .. data.Kinds.Skip(1).Select((kind, at) => (float)Value(ReadingKey(kind), weights[at + 1]))]);
    }

    /// <summary>Fits several methods. Spectral filters of the same rank share their decomposition.</summary>
    internal static IRecommender[] FitAll(
        IReadOnlyList<MethodConfig> configs, TrainingSet data, int threads, int seed, CancellationToken cancellation)
    {
        var fitted = new IRecommender[configs.Count];
        for (var at = 0; at < fitted.Length; at++)
        {
            var config = configs[at];
            var like = Enumerable.Range(0, at).FirstOrDefault(other => config.SharesDecomposition(configs[other]), -1);
            fitted[at] = like >= 0 && fitted[like] is SpectralFilter filter
                ? filter.With(SpectrumOptions(config, threads, seed))
                : config.Fit(data, threads, seed, cancellation);
        }

        return fitted;
    }

    private bool SharesDecomposition(MethodConfig other) => Kind == SpectralFilter.KindName && Kind == other.Kind
        && SpectrumOptions(this, 1, 0).Rank == SpectrumOptions(other, 1, 0).Rank;

    private IRecommender FitOne(TrainingSet data, int threads, int seed, CancellationToken cancellation)
    {
        return Kind switch
        {
            Popularity.KindName => Popularity.Fit(data.Matrix, data.ItemIds),
            ItemNeighbours.KindName => ItemNeighbours.Fit(
                data.Matrix, data.ItemIds, NeighbourOptions(this, threads), cancellation),
            RandomWalk.KindName => RandomWalk.Fit(
                data.Matrix, data.ItemIds, WalkOptions(this, threads), cancellation),
            UserNeighbours.KindName => UserNeighbours.Fit(data.Matrix, data.ItemIds, UserOptions(this)),
            PairwiseRanking.KindName => PairwiseRanking.Fit(
                data.Matrix, data.ItemIds, PairOptions(this, seed), cancellation),
            LinearAutoencoder.KindName => LinearAutoencoder.Fit(
                data.Matrix, data.ItemIds, AutoencoderOptions(this, threads), cancellation),
            AlternatingLeastSquares.KindName => AlternatingLeastSquares.Fit(
                data.Matrix, data.ItemIds, FactorOptions(this, threads, seed), cancellation),
            SpectralFilter.KindName => SpectralFilter.Fit(
                data.Matrix, data.ItemIds, SpectrumOptions(this, threads, seed), cancellation),
            ContentSimilarity.KindName => ContentSimilarity.Fit(
                data.Attributes ?? throw new ArgumentException("Nothing is known of the items.", nameof(data)),
                data.ItemIds),
            _ => throw new ArgumentException($"No method is called '{Kind}'."),
        };
    }

    /// <summary>Returns the name and parameters for display.</summary>
    public override string ToString() => Parameters.Count == 0
        ? Kind
        : $"{Kind} ({string.Join(", ", Parameters.OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Select(pair => $"{pair.Key} {pair.Value.ToString("G6", CultureInfo.InvariantCulture)}"))})";

    /// <summary>Returns a copy with one parameter changed.</summary>
    public MethodConfig With(string name, double value) =>
        this with { Parameters = new Dictionary<string, double>(Parameters) { [name] = value } };

    internal double Value(string name, double missing) => Parameters.GetValueOrDefault(name, missing);

    private static ItemNeighboursOptions NeighbourOptions(MethodConfig config, int threads) => new()
    {
        Weighting = (NeighbourWeighting)(int)config.Value("weighting", (int)NeighbourWeighting.TfIdf),
        Neighbours = (int)config.Value("neighbours", 100),
        Shrinkage = config.Value("shrinkage", 0),
        Threads = threads,
    };

    private static UserNeighboursOptions UserOptions(MethodConfig config) => new()
    {
        Neighbours = (int)config.Value("neighbours", 200),
        Shrinkage = (float)config.Value("shrinkage", 5),
    };

    private static PairwiseRankingOptions PairOptions(MethodConfig config, int seed) => new()
    {
        Factors = (int)config.Value("factors", 64),
        LearningRate = (float)config.Value("rate", 0.05),
        Regularisation = (float)config.Value("regularisation", 0.01),
        Epochs = (int)config.Value("epochs", 60),
        Seed = seed,
    };

    private static RandomWalkOptions WalkOptions(MethodConfig config, int threads) => new()
    {
        Alpha = config.Value("alpha", 0.7),
        UserAlpha = config.Parameters.TryGetValue("userAlpha", out var user) ? user : null,
        Beta = config.Value("beta", 0.5),
        Neighbours = (int)config.Value("neighbours", 200),
        Threads = threads,
    };

    private static LinearAutoencoderOptions AutoencoderOptions(MethodConfig config, int threads) => new()
    {
        Regularisation = (float)config.Value("regularisation", 500),
        Dropout = (float)config.Value("dropout", 0),
        Threads = threads,
    };

    private static AlternatingLeastSquaresOptions FactorOptions(MethodConfig config, int threads, int seed) => new()
    {
        Factors = (int)config.Value("factors", 64),
        Regularisation = (float)config.Value("regularisation", 0.003),
        UnobservedWeight = (float)config.Value("unobserved", 0.1),
        FrequencyExponent = (float)config.Value("exponent", 1),
        Iterations = (int)config.Value("iterations", 12),
        Seed = seed + (int)config.Value("seed", 0),
        Threads = threads,
    };

    private static SpectralFilterOptions SpectrumOptions(MethodConfig config, int threads, int seed) => new()
    {
        Rank = (int)config.Value("rank", 256),
        Power = (float)config.Value("power", 0),
        DegreeExponent = (float)config.Value("exponent", 0.5),
        Seed = seed,
        Threads = threads,
    };
}

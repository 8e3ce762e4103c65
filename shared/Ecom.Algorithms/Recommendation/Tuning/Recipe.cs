using System.Globalization;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>A method and its hyperparameters, which can be refitted on newer data.</summary>
/// <param name="Kind">The method.</param>
/// <param name="Parameters">Its parameters by name; those that are missing have the method's default.</param>
public sealed record Recipe(string Kind, IReadOnlyDictionary<string, double> Parameters)
{
    /// <summary>The parameter that keeps kinds of behaviour separate: 0 or 1.</summary>
    internal const string Apart = "apart";

    /// <summary>
    /// Returns the parameter name for a kind's training weight, which is also its default weight in a history.
    /// </summary>
    internal static string WeightOf(string kind) => "weight:" + kind;

    /// <summary>Returns the parameter name for a kind's weight in a history.</summary>
    internal static string ReadingOf(string kind) => "reading:" + kind;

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
        float[] weights = [1, .. data.Kinds.Skip(1).Select(kind => (float)Value(WeightOf(kind), 1))];
        var isApart = Value(Apart, 0) > 0 && weights.Count(weight => weight > 0) > 1;
        var inner = FitOne(data.Weighed(weights, isApart), threads, seed, cancellation);
        return new BehaviourModel(
            inner,
            data.ItemIds,
            [1, .. data.Kinds.Skip(1).Select((kind, at) => (float)Value(ReadingOf(kind), weights[at + 1]))]);
    }

    /// <summary>Fits several methods. Spectral filters of the same rank share their decomposition.</summary>
    internal static IRecommender[] FitAll(
        IReadOnlyList<Recipe> recipes, TrainingSet data, int threads, int seed, CancellationToken cancellation)
    {
        var fitted = new IRecommender[recipes.Count];
        for (var at = 0; at < fitted.Length; at++)
        {
            var recipe = recipes[at];
            var like = Enumerable.Range(0, at).FirstOrDefault(other => recipe.HasDirectionsOf(recipes[other]), -1);
            fitted[at] = like >= 0 && fitted[like] is SpectralFilter filter
                ? filter.With(SpectrumOptions(recipe, threads, seed))
                : recipe.Fit(data, threads, seed, cancellation);
        }

        return fitted;
    }

    private bool HasDirectionsOf(Recipe other) => Kind == SpectralFilter.KindName && Kind == other.Kind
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
    public Recipe With(string name, double value) =>
        this with { Parameters = new Dictionary<string, double>(Parameters) { [name] = value } };

    internal double Value(string name, double missing) => Parameters.GetValueOrDefault(name, missing);

    private static ItemNeighboursOptions NeighbourOptions(Recipe recipe, int threads) => new()
    {
        Weighting = (NeighbourWeighting)(int)recipe.Value("weighting", (int)NeighbourWeighting.TfIdf),
        Neighbours = (int)recipe.Value("neighbours", 100),
        Shrinkage = recipe.Value("shrinkage", 0),
        Threads = threads,
    };

    private static UserNeighboursOptions UserOptions(Recipe recipe) => new()
    {
        Neighbours = (int)recipe.Value("neighbours", 200),
        Shrinkage = (float)recipe.Value("shrinkage", 5),
    };

    private static PairwiseRankingOptions PairOptions(Recipe recipe, int seed) => new()
    {
        Factors = (int)recipe.Value("factors", 64),
        LearningRate = (float)recipe.Value("rate", 0.05),
        Regularisation = (float)recipe.Value("regularisation", 0.01),
        Epochs = (int)recipe.Value("epochs", 60),
        Seed = seed,
    };

    private static RandomWalkOptions WalkOptions(Recipe recipe, int threads) => new()
    {
        Alpha = recipe.Value("alpha", 0.7),
        UserAlpha = recipe.Parameters.TryGetValue("userAlpha", out var user) ? user : null,
        Beta = recipe.Value("beta", 0.5),
        Neighbours = (int)recipe.Value("neighbours", 200),
        Threads = threads,
    };

    private static LinearAutoencoderOptions AutoencoderOptions(Recipe recipe, int threads) => new()
    {
        Regularisation = (float)recipe.Value("regularisation", 500),
        Dropout = (float)recipe.Value("dropout", 0),
        Threads = threads,
    };

    private static AlternatingLeastSquaresOptions FactorOptions(Recipe recipe, int threads, int seed) => new()
    {
        Factors = (int)recipe.Value("factors", 64),
        Regularisation = (float)recipe.Value("regularisation", 0.003),
        UnobservedWeight = (float)recipe.Value("unobserved", 0.1),
        FrequencyExponent = (float)recipe.Value("exponent", 1),
        Iterations = (int)recipe.Value("iterations", 12),
        Seed = seed + (int)recipe.Value("seed", 0),
        Threads = threads,
    };

    private static SpectralFilterOptions SpectrumOptions(Recipe recipe, int threads, int seed) => new()
    {
        Rank = (int)recipe.Value("rank", 256),
        Power = (float)recipe.Value("power", 0),
        DegreeExponent = (float)recipe.Value("exponent", 0.5),
        Seed = seed,
        Threads = threads,
    };
}

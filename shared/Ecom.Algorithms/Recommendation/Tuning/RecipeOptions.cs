namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>The parameters of a recipe as the options of each method, with the method's defaults.</summary>
internal static class RecipeOptions
{
    public static ItemNeighboursOptions Neighbours(Recipe recipe, int threads) => new()
    {
        Weighting = (NeighbourWeighting)(int)recipe.Value("weighting", (int)NeighbourWeighting.TfIdf),
        Neighbours = (int)recipe.Value("neighbours", 100),
        Shrinkage = recipe.Value("shrinkage", 0),
        Threads = threads,
    };

    public static UserNeighboursOptions Users(Recipe recipe) => new()
    {
        Neighbours = (int)recipe.Value("neighbours", 200),
        Shrinkage = (float)recipe.Value("shrinkage", 5),
    };

    public static PairwiseRankingOptions Pairs(Recipe recipe, int seed) => new()
    {
        Factors = (int)recipe.Value("factors", 64),
        LearningRate = (float)recipe.Value("rate", 0.05),
        Regularisation = (float)recipe.Value("regularisation", 0.01),
        Epochs = (int)recipe.Value("epochs", 60),
        Seed = seed,
    };

    public static RandomWalkOptions Walk(Recipe recipe, int threads) => new()
    {
        Alpha = recipe.Value("alpha", 0.7),
        UserAlpha = recipe.Parameters.TryGetValue("userAlpha", out var user) ? user : null,
        Beta = recipe.Value("beta", 0.5),
        Neighbours = (int)recipe.Value("neighbours", 200),
        Threads = threads,
    };

    public static LinearAutoencoderOptions Autoencoder(Recipe recipe, int threads) => new()
    {
        Regularisation = (float)recipe.Value("regularisation", 500),
        Dropout = (float)recipe.Value("dropout", 0),
        Threads = threads,
    };

    public static AlternatingLeastSquaresOptions Factors(Recipe recipe, int threads, int seed) => new()
    {
        Factors = (int)recipe.Value("factors", 64),
        Regularisation = (float)recipe.Value("regularisation", 0.003),
        UnobservedWeight = (float)recipe.Value("unobserved", 0.1),
        FrequencyExponent = (float)recipe.Value("exponent", 1),
        Iterations = (int)recipe.Value("iterations", 12),
        Seed = seed + (int)recipe.Value("seed", 0),
        Threads = threads,
    };

    public static SpectralFilterOptions Spectrum(Recipe recipe, int threads, int seed) => new()
    {
        Rank = (int)recipe.Value("rank", 256),
        Power = (float)recipe.Value("power", 0),
        DegreeExponent = (float)recipe.Value("exponent", 0.5),
        Seed = seed,
        Threads = threads,
    };
}

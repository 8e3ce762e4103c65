namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>The default pipeline's search space for each method, which is the same for every data set.</summary>
internal static class SearchSpaces
{
    /// <summary>
    /// The maximum number of items for a dense items × items model. Beyond it, fits take minutes and artefacts half a
    /// gibibyte.
    /// </summary>
    public const int MaxAutoencoderItems = 8_000;

    /// <summary>Returns the spaces of the methods whose initial configuration fits in memory.</summary>
    public static IReadOnlyList<SearchSpace> Create(DataShape shape, long maxBytes) =>
        [.. All(shape).Where(space => MethodCosts.EstimateFit(space.Start, shape).Bytes <= maxBytes)];

    private static IEnumerable<SearchSpace> All(DataShape shape)
    {
        yield return new(ItemNeighbours.KindName,
        [
            new("weighting", [0, 1, 2], 1),
            new("neighbours", [20, 50, 100, 200, 500, 1_000], 2),
            new("shrinkage", [0, 5, 20, 100], 0),
        ]);
        yield return new(RandomWalk.KindName,
        [
            new("alpha", [0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2], 3),
            new("userAlpha", [0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2], 3),
            new("beta", [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 1], 4),
            new("neighbours", [50, 100, 200, 500, 1_000], 2),
        ]);
        yield return new(UserNeighbours.KindName,
        [
            new("neighbours", [50, 100, 200, 500, 1_000], 2),
            new("shrinkage", [0, 5, 20], 1),
        ]);
        yield return new(AlternatingLeastSquares.KindName,
        [
            new("unobserved", [0.001, 0.003, 0.01, 0.02, 0.05, 0.1, 0.2, 0.4, 0.8], 5),
            new("regularisation", [0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1], 4),
            new("factors", [32, 64, 128, 192, 256], 1),
        ]);
        yield return new(SpectralFilter.KindName,
        [
            new("rank", [32, 64, 128, 256, 384, 512], 3),
            new("exponent", [0, 0.25, 0.5], 2),
        ]);
        if (shape.Items <= MaxAutoencoderItems)
        {
            yield return new(LinearAutoencoder.KindName,
            [
                new("regularisation", [10, 20, 50, 100, 200, 350, 500, 700, 1_000, 1_500, 2_500, 5_000], 6),
                new("dropout", [0, 0.1, 0.25, 0.5, 1], 0),
            ]);
        }
    }
}

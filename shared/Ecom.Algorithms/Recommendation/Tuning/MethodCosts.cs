namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Estimates the cost of a method before it is fitted.</summary>
/// <remarks>
/// The formulas follow each method's documented complexity. Their constants are nanoseconds on a reference core, fitted
/// to CPU time on MovieLens 1M, Amazon Beauty and Gowalla, where fits took between half and twice the estimate. Memory
/// is computed from array sizes. Deterministic, because search budgets are based on it.
/// </remarks>
public static class MethodCosts
{
    /// <summary>Estimates the cost of one fit.</summary>
    /// <param name="config">Method and parameters.</param>
    /// <param name="shape">The data.</param>
    /// <exception cref="ArgumentException">No method has that name.</exception>
    public static TrainingCost EstimateFit(MethodConfig config, DataShape shape)
    {
        ArgumentNullException.ThrowIfNull(config);
        ArgumentNullException.ThrowIfNull(shape);
        var (users, items, entries) = ((double)shape.Users, (double)shape.Items, (double)shape.Entries);
        var matrix = 16 * entries;
        var neighbours = Math.Min(config.Value("neighbours", 100), items);
        var factors = Padded(config.Value("factors", 64));
        switch (config.Kind)
        {
            case Popularity.KindName:
                return Cost(5 * entries, 8 * items);
            case ContentSimilarity.KindName:
                // Some ten attributes an item.
                return Cost(500 * items, 400 * items);
            case ItemNeighbours.KindName or RandomWalk.KindName:
                return Cost(
                    (5.5 * shape.PairsByUser) + (items * items) + (100 * (entries + (items * neighbours))),
                    (2 * matrix) + (16 * items * neighbours));
            case UserNeighbours.KindName:
                return Cost(30 * entries, matrix + (4 * users));
            case PairwiseRanking.KindName:
                return Cost(config.Value("epochs", 60) * entries * factors * 5.5, 8 * items * factors);
            case LinearAutoencoder.KindName:
                return Cost(
                    (3 * shape.PairsByUser) + (0.025 * items * items * items),
                    LinearAutoencoder.PeakBytes(shape.Items));
            case AlternatingLeastSquares.KindName:
                return Cost(
                    config.Value("iterations", 12)
                        * ((1.8 * entries * factors) + (0.3 * (users + items) * factors * factors)),
                    matrix + (4 * factors * (users + (2 * items))));
            case SpectralFilter.KindName:
                return EstimateSpectral(Math.Min(config.Value("rank", 256), Math.Min(users, items)), users, items, entries);
            default:
                throw new ArgumentException($"No method is called '{config.Kind}'.", nameof(config));
        }
    }

    /// <summary>Estimates the cost of scoring a number of users.</summary>
    /// <param name="config">Method and parameters.</param>
    /// <param name="shape">The data.</param>
    /// <param name="users">The number of users.</param>
    internal static TrainingCost EstimateScoring(MethodConfig config, DataShape shape, int users)
    {
        var items = (double)shape.Items;
        // The size-biased mean history length.
        var history = shape.PairsByUser / Math.Max(1, shape.Entries);
        var factors = Padded(config.Value("factors", 64));
        var own = config.Kind switch
        {
            ItemNeighbours.KindName or RandomWalk.KindName => history * config.Value("neighbours", 200),
            UserNeighbours.KindName => (2 * shape.PairsByItem / Math.Max(1, shape.Users)) + (5.0 * shape.Users)
                + (2 * history * config.Value("neighbours", 200)),
            LinearAutoencoder.KindName => 0.1 * history * items,
            AlternatingLeastSquares.KindName =>
                (0.06 * factors * factors * (history + factors)) + (0.08 * items * factors),
            ContentSimilarity.KindName => history * items,
            PairwiseRanking.KindName => 0.25 * items * factors,
            SpectralFilter.KindName => 0.04 * items * config.Value("rank", 256),
            _ => 0,
        };
        return Cost(users * (own + (1.3 * items)), 64 * items);
    }

    private static TrainingCost EstimateSpectral(double rank, double users, double items, double entries)
    {
        const double Passes = 8;
        var width = Math.Min(rank + 32, items);
        return Cost(
            (Passes * width * ((0.6 * entries) + (0.2 * items * width) + (10 * (users + items))))
                + (12 * width * width * width),
            (16 * entries) + (4 * width * (users + (4 * items))));
    }

    private static double Padded(double factors) => Numerics.Vectors.Padded((int)factors);

    private static TrainingCost Cost(double nanoseconds, double bytes) =>
        TrainingCost.FromSeconds(nanoseconds / 1e9, bytes);
}

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>The training data of a recommender.</summary>
/// <param name="Matrix">Users × items.</param>
/// <param name="Histories">The same users' items, in time order where it is known.</param>
/// <param name="ItemIds">Id of each item.</param>
public sealed record TrainingSet(Interactions Matrix, HistorySet Histories, IReadOnlyList<string> ItemIds)
{
    /// <summary>The items × attributes weights (brand, category, words); null if items have no attributes.</summary>
    public Interactions? Attributes { get; init; }

    /// <summary>Fits the methods that need libtorch; null to do without them.</summary>
    public INetworkTrainer? Networks { get; init; }

    /// <summary>Creates a training set without timestamps.</summary>
    public static TrainingSet Create(Interactions matrix, IReadOnlyList<string> itemIds) =>
        new(matrix, HistorySet.From(matrix), itemIds);
}

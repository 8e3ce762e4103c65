namespace Ecom.FeatureStore.Endpoints;

/// <summary>Distributions of the features of one kind of entity.</summary>
/// <param name="Entity">The kind of entity, such as customer.</param>
/// <param name="Entities">The number of entities in the sample.</param>
/// <param name="Features">The distribution of each feature.</param>
internal sealed record StatisticsAnswer(string Entity, int Entities, IReadOnlyList<FeatureStatistics> Features);

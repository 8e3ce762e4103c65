using Ecom.IntegrationTests.EndToEnd;
using Ecom.IntegrationTests.Fraud;
using Ecom.IntegrationTests.Ingestion;
using Ecom.IntegrationTests.Messaging;
using Ecom.IntegrationTests.Training;
using Xunit;
using Xunit.Abstractions;

// Tests mostly wait for servers: more classes at once than there are cores, but not so many that servers starve.
[assembly: CollectionBehavior(MaxParallelThreads = 7)]
[assembly: TestCollectionOrderer("Ecom.IntegrationTests.LongestFirst", "Ecom.IntegrationTests")]

namespace Ecom.IntegrationTests;

/// <summary>Classes that take longest begin first, so that the others do not wait for them at the end.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    private static readonly Type[] _longest =
    [
        typeof(FaultTests), typeof(PackageTests), typeof(BackupTests), typeof(BrokerTests), typeof(RunTests),
        typeof(RetryTests), typeof(SimulatedRingTests), typeof(FeatureStore.RedisLossTests),
        typeof(Recommendation.SeenTests), typeof(Recommendation.ServingTests), typeof(RegistryTests),
        typeof(Recommendation.ExperimentTests), typeof(Recommendation.BoughtTogetherTests),
        typeof(Recommendation.ClientContractTests), typeof(Recommendation.RecommendationTests),
        typeof(Recommendation.RuleTests), typeof(Replicas.ReplicaTests), typeof(FraudRunTests), typeof(DeepRunTests),
        typeof(KillTests), typeof(NoBrokerTests),
    ];

    /// <inheritdoc />
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection => _longest
            .TakeWhile(type => !collection.DisplayName.EndsWith(type.FullName!, StringComparison.Ordinal)).Count());
}

/// <summary>For tests that measure speed: they run one after the other when all others are done.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class MeasuredAlone
{
    public const string Name = "measured alone";
}

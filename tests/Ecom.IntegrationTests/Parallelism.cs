using System.Reflection;
using Ecom.IntegrationTests.Console;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.IntegrationTests.EndToEnd;
using Ecom.IntegrationTests.Fraud;
using Ecom.IntegrationTests.Ingestion;
using Ecom.IntegrationTests.Messaging;
using Ecom.IntegrationTests.Training;
using Ecom.IntegrationTests.WholeSystem;
using Xunit;
using Xunit.Abstractions;
using Xunit.Sdk;

[assembly: TestFramework("Ecom.IntegrationTests.LongestFirst", "Ecom.IntegrationTests")]

namespace Ecom.IntegrationTests;

/// <summary>Classes that take longest start first, so that the others do not wait for them at the end.</summary>
/// <remarks>An orderer is not enough: xunit queues all classes at once, and the thread pool picks the order.</remarks>
public sealed class LongestFirst(IMessageSink diagnostics) : XunitTestFramework(diagnostics)
{
    private static readonly Type[] _longest =
    [
        typeof(FaultTests), typeof(PackageTests), typeof(ManualTests), typeof(NewShopTests), typeof(BackupTests),
        typeof(Analytics.FashionChangeTests), typeof(Privacy.DeskTests), typeof(Recommendation.RolloutTests),
        typeof(Destinations.DestinationFailureTests), typeof(Recommendation.FashionListTests), typeof(BrokerTests),
        typeof(RunTests), typeof(RetryTests), typeof(SimulatedRingTests), typeof(FeatureStore.RedisLossTests),
        typeof(FeatureStore.RedisClusterTests), typeof(RedisLossTests), typeof(KillTests),
        typeof(Recommendation.SeenTests), typeof(Recommendation.ServingTests), typeof(RegistryTests),
        typeof(Recommendation.ExperimentTests), typeof(FraudRunTests), typeof(DatabaseStateTests), typeof(ModelTests),
        typeof(ShopPageTests), typeof(Replicas.ReplicaTests), typeof(FeatureStore.LogFillTests), typeof(NoBrokerTests),
        typeof(DeepRunTests), typeof(Recommendation.BoughtTogetherTests), typeof(Recommendation.RecommendationTests),
        typeof(Recommendation.ClientContractTests), typeof(Recommendation.RuleTests), typeof(LiveFeatureTests),
        typeof(ConsumerWatchTests), typeof(Forecasting.RelearningTests), typeof(Profiling.SegmentTests),
        typeof(OfficialLibraryTests), typeof(DatabaseTests), typeof(Profiling.LifetimeTests),
        typeof(Recommendation.OutcomeTests), typeof(Recommendation.RedisClusterTests),
        typeof(Recommendation.SegmentTests), typeof(Recommendation.ExplanationTests), typeof(Replicas.LeaseTests),
        typeof(Profiling.MissingModelTests), typeof(RequestedRetrainingTests), typeof(ModelFlowTests),
        typeof(Infrastructure.PrivateInfrastructureTests), typeof(Forecasting.ShopModelTests), typeof(EventFlowTests),
    ];

    /// <inheritdoc />
    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);

    // The others follow with the most tests first.
    private static (int Place, int Tests) GetRank(IGrouping<ITestCollection, IXunitTestCase> tests) =>
        (_longest.TakeWhile(type => tests.All(test => test.TestMethod.TestClass.Class.Name != type.FullName)).Count(),
            -tests.Count());

    private sealed class Executor(AssemblyName name, ISourceInformationProvider sources, IMessageSink diagnostics)
        : XunitTestFrameworkExecutor(name, sources, diagnostics)
    {
        protected override async void RunTestCases(
            IEnumerable<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions)
        {
            using var runner = new Runner(
                TestAssembly, testCases, DiagnosticMessageSink, executionMessageSink, executionOptions);
            await runner.RunAsync();
        }
    }

    private sealed class Runner(
        ITestAssembly assembly,
        IEnumerable<IXunitTestCase> tests,
        IMessageSink diagnostics,
        IMessageSink results,
        ITestFrameworkExecutionOptions options)
        : XunitTestAssemblyRunner(assembly, tests, diagnostics, results, options)
    {
        protected override async Task<RunSummary> RunTestCollectionsAsync(
            IMessageBus messageBus, CancellationTokenSource cancellationTokenSource)
        {
            var summary = new RunSummary();
            var collections = TestCases
                .GroupBy(test => test.TestMethod.TestClass.TestCollection, TestCollectionComparer.Instance)
                .OrderBy(GetRank)
                .ToLookup(tests => tests.Key.DisplayName is nameof(ChartSystem) or nameof(IngestionTraceTests));

            // The chart's tests run alone, because their replicas keep a small machine busy. The test of
            // traces does, because the oldest service in the process hashes all spans' customer ids with its own key.
            await BusyCores.ForEachAsync(collections[true], RunAsync);
            await BusyCores.ForEachAsync(collections[false], RunAsync);
            await Lending.LentHost.StopIdleAsync(keep: 0);
            return summary;

            async Task RunAsync(IGrouping<ITestCollection, IXunitTestCase> collection)
            {
                var (name, stop) = (collection.Key, cancellationTokenSource);
                var ran = await (name.DisplayName is nameof(DemoShop)
                    ? new LaneRunner(name, collection, DiagnosticMessageSink, messageBus, TestCaseOrderer, stop)
                        .RunAsync()
                    : RunTestCollectionAsync(messageBus, name, collection, stop));
                lock (summary)
                {
                    summary.Aggregate(ran);
                }
            }
        }
    }
}

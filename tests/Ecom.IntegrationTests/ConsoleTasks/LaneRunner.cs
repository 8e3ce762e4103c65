using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Runs the tests that share the demo shop in their lanes. xunit alone would run one at a time.</summary>
internal sealed class LaneRunner(
    ITestCollection collection,
    IEnumerable<IXunitTestCase> tests,
    IMessageSink diagnostics,
    IMessageBus messages,
    ITestCaseOrderer orderer,
    CancellationTokenSource cancellation)
    : XunitTestCollectionRunner(collection, tests, diagnostics, messages, orderer, new(), cancellation)
{
    protected override async Task<RunSummary> RunTestClassesAsync()
    {
        var summary = new RunSummary();
        var lanes = TestCases.ToLookup(GetLane);
        await Task.WhenAll(lanes.Where(lane => lane.Key < Lane.Alone).Select(RunLaneAsync));
        await RunLaneAsync(lanes[Lane.Alone]);
        await RunLaneAsync(lanes[Lane.Last]);
        return summary;

        async Task RunLaneAsync(IEnumerable<IXunitTestCase> lane)
        {
            foreach (var type in lane.GroupBy(test => test.TestMethod.TestClass, TestClassComparer.Instance))
            {
                var ran = await RunTestClassAsync(type.Key, (IReflectionTypeInfo)type.Key.Class, type);
                lock (summary)
                {
                    summary.Aggregate(ran);
                }
            }
        }
    }

    private static Lane GetLane(IXunitTestCase test)
    {
        var ofMethod = test.Method.ToRuntimeMethod().GetCustomAttribute<LaneAttribute>();
        var ofClass = test.TestMethod.TestClass.Class.ToRuntimeType().GetCustomAttribute<LaneAttribute>();
        return (ofMethod ?? ofClass)?.Lane ?? Lane.Alone;
    }
}

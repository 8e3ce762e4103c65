using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench;

/// <summary>Runs <see cref="IngestBench"/> with one feature store, and again with a temporary second one.</summary>
internal sealed class ReplicasBench(SystemClient client, IngestionTarget target, InstanceDirectory instance)
{
    private const string Rate = "featuresPerSecond";
    private static readonly ServiceDefinition _store = ServiceDefinition.All.Single(one => one.Name == "feature-store");
    private static readonly ServiceDefinition _replica = _store with { Name = "feature-store-replica" };

    public async Task<BenchResult> RunAsync(TimeSpan duration, Action<string> report, CancellationToken cancellation)
    {
        var processes = new ServiceProcesses(instance);
        var one = await MeasureAsync();
        try
        {
            report("starting a second feature store");
            await processes.StartAsync(_replica, await CopyEnvironmentAsync(cancellation), cancellation);
            await processes.WaitUntilReadyAsync(_replica, cancellation);
            return Compare(one, await MeasureAsync());
        }
        finally
        {
            await processes.StopAsync(_replica.Name, CancellationToken.None);
        }

        // The first run warms the services up.
        async Task<BenchResult> MeasureAsync()
        {
            var bench = new IngestBench(client, target, instance);
            var options = new IngestOptions { Duration = duration, BatchSize = 100, Senders = 16, Rate = 0 };
            await bench.RunAsync(options, report, cancellation);
            return await bench.RunAsync(options, report, cancellation);
        }
    }

    private async Task<Dictionary<string, string>> CopyEnvironmentAsync(CancellationToken cancellation)
    {
        var running = instance.Processes.Find(_store.Name)
            ?? throw new SetupException("The feature store is not running. Start it with ./ecom up");
        var port = await instance.Ports.AssignAsync(_replica.Name, cancellation);
        return new(InstanceProcesses.GetEnvironment(running)) { ["ASPNETCORE_URLS"] = $"http://127.0.0.1:{port}" };
    }

    private static BenchResult Compare(BenchResult one, BenchResult two)
    {
        var speedup = Math.Round(two.Metrics[Rate] / one.Metrics[Rate], 3);
        return new BenchResult
        {
            Bench = "replicas",
            Metrics = new Dictionary<string, double>
            {
                [Rate] = two.Metrics[Rate],
                ["speedup"] = speedup,
                ["unaccounted"] = Math.Abs(one.Metrics["unaccounted"]) + Math.Abs(two.Metrics["unaccounted"]),
            },
            Yardstick = new Dictionary<string, double> { [Rate] = one.Metrics[Rate] },
            Ratio = speedup,
            Targets = new Dictionary<string, BenchTarget> { ["speedup"] = new(0.7, 1, AtLeast: true) },
        };
    }
}

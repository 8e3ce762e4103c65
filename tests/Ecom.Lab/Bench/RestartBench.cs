using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures the time to full recovery after a system restart and after Redis is killed under load. Then verifies that
/// the services match the event log and, bit for bit, a full rebuild.
/// </summary>
internal sealed class RestartBench(
    SystemClient client, IngestionTarget target, InstanceDirectory instance, TimeProvider clock)
{
    private const int Sample = 300;

    private static readonly IngestOptions _load = new()
    {
        Duration = TimeSpan.FromSeconds(15),
        BatchSize = 20,
        Senders = 16,
        Rate = 500,
    };

    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);

    /// <param name="rounds">The number of rounds, of which the median is reported.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run and leaves the system in its current state.</param>
    /// <exception cref="SetupException">Redis runs elsewhere, or the system does not start.</exception>
    public async Task<BenchResult> RunAsync(int rounds, Action<string> report, CancellationToken cancellation)
    {
        if (instance.Processes.Find(RedisServer.Name) is null)
        {
            throw new SetupException(
                "This kills Redis, so it needs a system with servers of its own: run ./ecom up without --docker and "
                + "without addresses of other servers.");
        }

        report("reference: the bare endpoint for 3 s");
        var bare = await BareEndpoint.MeasureAsync(
            client.Address("ingestion"), perSecond: 0, _load.Senders, cancellation);
        await SendAsync(_run, _load with { Duration = TimeSpan.FromSeconds(2) }, cancellation);
        await new Backlog(client).DrainAsync(report, cancellation);
        var recovery = new RecoveryProbe(client, ViewBatch.CustomerId(_run, 0), clock);
        var all = new List<Round>();
        while (all.Count < rounds)
        {
            all.Add(await RestartAsync(recovery, cancellation));
            await new Backlog(client).DrainAsync(report, cancellation);
            report($"round {all.Count} of {rounds}: {all[^1]}");
        }

        report("comparing the services with the event log");
        var verified = await new Verification(instance, clock).RunAsync(Sample, _ => { }, cancellation);
        return ToResult(bare, all, verified, await RebuildAsync(report, cancellation));
    }

    private async Task<RebuildComparison> RebuildAsync(Action<string> report, CancellationToken cancellation)
    {
        var bits = new RebuildComparison(0, 0);
        foreach (var service in Rebuild.Comparable)
        {
            await new ServiceGenerations(client, service).WaitUntilIdleAsync(report, cancellation);
            report($"comparing {service} with a full rebuild");
            var rebuilt = await new Rebuild(client, report).RunAsync(
                service, Rebuild.DefaultVerified, fromLog: false, cancellation);
            if (rebuilt is not { Compared: { } compared, Differing: { } differing })
            {
                throw new SetupException($"{service} lost its state again before it was compared. See ./ecom logs.");
            }

            report($"{service}: {differing:N0} of {compared:N0} entities differ");
            bits = new RebuildComparison(bits.Compared + compared, bits.Differing + differing);
        }

        return bits;
    }

    private static BenchResult ToResult(
        LoadRun bare, List<Round> all, VerificationResult verified, RebuildComparison bits) => new()
    {
        Bench = "restart",
        Metrics = new Dictionary<string, double>
        {
            ["events"] = verified.Events,
            ["readySeconds"] = GetMedian(all, round => round.Ready),
            ["wholeSeconds"] = GetMedian(all, round => round.Recovered),
            ["redisWholeSeconds"] = GetMedian(all, round => round.RedisRecovered),
            ["redisWholeAgainSeconds"] = GetMedian(all, round => round.RedisRecoveredAgain),
            ["compared"] = verified.Compared,
            ["off"] = verified.Differences.Count,
            ["comparedWithRebuild"] = bits.Compared,
            ["differing"] = bits.Differing,
        },
        Yardstick = new Dictionary<string, double>
        {
            ["requestsPerSecond"] = Math.Round(bare.Sent / bare.Seconds),
        },
        Ratio = 0,
        Targets = new Dictionary<string, BenchTarget>
        {
            ["readySeconds"] = FootprintBench.Ready,
            ["wholeSeconds"] = new(5, 2, AtLeast: false),
            ["redisWholeSeconds"] = new(5, 2, AtLeast: false),
            ["redisWholeAgainSeconds"] = new(5, 2, AtLeast: false),
            ["off"] = new(0, 0, AtLeast: false),
            ["differing"] = new(0, 0, AtLeast: false),
        },
        Notes =
        [
            "readySeconds: from starting until every service is ready; wholeSeconds: from then until nothing "
                + "is degraded; redisWholeSeconds: the same from killing Redis, with 500 events/s, while the "
                + "services still compile their code; redisWholeAgainSeconds: from a second kill soon after.",
        ],
    };

    private async Task<Round> RestartAsync(RecoveryProbe recovery, CancellationToken cancellation)
    {
        var system = new EcomSystem(instance);
        await system.DownAsync(purge: false, _ => { }, cancellation);
        var watch = Stopwatch.StartNew();
        await system.UpAsync(new UpOptions { Built = true }, _ => { }, cancellation);
        var ready = watch.Elapsed;
        await recovery.WaitAsync(cancellation);
        var recovered = watch.Elapsed - ready - RecoveryProbe.Stable;
        var first = await KillRedisAsync(system, recovery, cancellation);
        await new Backlog(client).DrainAsync(_ => { }, cancellation);
        var second = await KillRedisAsync(system, recovery, cancellation);
        return new Round(ready.TotalSeconds, recovered.TotalSeconds, first.TotalSeconds, second.TotalSeconds);
    }

    private async Task<TimeSpan> KillRedisAsync(
        EcomSystem system, RecoveryProbe recovery, CancellationToken cancellation)
    {
        // Use new ids, or ingestion would drop the events as duplicates of the previous round.
        var load = SendAsync(RandomNumberGenerator.GetHexString(8, lowercase: true), _load, cancellation);
        await Task.Delay(TimeSpan.FromSeconds(2), cancellation);
        var watch = Stopwatch.StartNew();
        await instance.Processes.StopAsync(RedisServer.Name, InstanceProcesses.Kill, TimeSpan.Zero, cancellation);
        await system.RestartAsync(RedisServer.Name, cancellation);
        await recovery.WaitAsync(cancellation);
        var redis = watch.Elapsed - RecoveryProbe.Stable;
        await load;
        return redis;
    }

    private async Task SendAsync(string run, IngestOptions options, CancellationToken cancellation)
    {
        using var sender = new EventSender(target);
        await IngestBench.SendAsync(run, options, sender, cancellation);
    }

    private static double GetMedian(List<Round> rounds, Func<Round, double> of) =>
        Math.Round(Median.Compute(rounds.Select(of)), 1);

    private sealed record RebuildComparison(int Compared, int Differing);

    private sealed record Round(double Ready, double Recovered, double RedisRecovered, double RedisRecoveredAgain)
    {
        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"ready after {Ready:N1} s, recovered {Recovered:N1} s later; "
                + $"recovered {RedisRecovered:N1} s and {RedisRecoveredAgain:N1} s after two kills of Redis");
    }
}

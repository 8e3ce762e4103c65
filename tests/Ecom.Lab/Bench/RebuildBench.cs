using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench;

/// <summary>
/// How fast a full rebuild is on an idle system, and what share of their throughput live reads and writes keep during
/// a second one.
/// </summary>
internal sealed class RebuildBench(SystemClient client, IngestionTarget target, InstanceDirectory instance)
{
    private static readonly BenchTarget _speed = new(20_000, 40_000, AtLeast: true);
    private static readonly BenchTarget _share = new(0.7, 0.85, AtLeast: true);

    // A generation is built once every replica has had time to notice it. The job polls for that every second.
    private static readonly TimeSpan _forReplicas = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan _untilFilling = _forReplicas + TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, double> _metrics = [];
    private readonly Dictionary<string, double> _without = [];
    private readonly Dictionary<string, BenchTarget> _targets = [];
    private readonly List<string> _notes =
        ["Shares: throughput during a rebuild, of the reference without one; ratio: the smallest of them."];

    /// <param name="services">A subset of <see cref="Rebuild.Comparable"/>.</param>
    /// <param name="window">How long reads, and writes, are measured each time.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run. A started rebuild continues.</param>
    public async Task<BenchResult> RunAsync(
        IReadOnlyList<string> services, TimeSpan window, Action<string> report, CancellationToken cancellation)
    {
        await new Backlog(client).DrainAsync(report, cancellation);
        foreach (var service in Rebuild.Comparable)
        {
            await new ServiceGenerations(client, service).WaitUntilIdleAsync(report, cancellation);
        }

        // Measure all idle rebuilds first, because the system stays busy for a while after a load.
        foreach (var service in services)
        {
            await MeasureIdleAsync(service, report, cancellation);
        }

        foreach (var service in services)
        {
            await MeasureLiveAsync(service, window, report, cancellation);
        }

        return new BenchResult
        {
            Bench = "rebuild",
            Metrics = _metrics,
            Yardstick = _without,
            Ratio = _targets.Where(one => one.Value == _share).Min(one => _metrics[one.Key]),
            Targets = _targets,
            Notes = _notes,
        };
    }

    private async Task MeasureIdleAsync(string service, Action<string> report, CancellationToken cancellation)
    {
        report($"{service}: a rebuild with nothing else to do");
        var generations = new ServiceGenerations(client, service);
        var records = (await new Rebuild(client, report).RunAsync(service, 0, fromLog: false, cancellation)).Records;
        var built = await generations.NewestAsync(cancellation);
        var took = (DateTimeOffset)built["changedAt"]! - (DateTimeOffset)built["createdAt"]! - _forReplicas;
        _metrics[$"{service} records"] = records;
        Add($"{service} recordsPerSecond", Math.Round(records / took.TotalSeconds), _speed);
        await generations.WaitUntilIdleAsync(report, cancellation);
    }

    private async Task MeasureLiveAsync(
        string service, TimeSpan window, Action<string> report, CancellationToken cancellation)
    {
        var generations = new ServiceGenerations(client, service);
        var keys = instance.Load<Dictionary<string, string>>("secrets/keys.json")!;

        // Reads are quicker than the admin's rate limit allows.
        var load = new LiveLoad(client, target, service, readKey: keys["feature-store"], assessKey: keys["admin"]);
        report($"{service}: warming up");
        await load.WriteAsync(window, cancellation);
        await new Backlog(client).DrainAsync(report, cancellation);
        await load.ReadAsync(_untilFilling, cancellation);
        report($"{service}: reads, then writes, without a rebuild");
        var reads = await load.ReadAsync(window, cancellation);
        var writes = await load.WriteAsync(window, cancellation);
        await new Backlog(client).DrainAsync(report, cancellation);

        report($"{service}: the same during a rebuild");
        await generations.BeginAsync(cancellation);
        await load.ReadAsync(_untilFilling, cancellation);
        Add($"{service} readShare", Math.Round(await load.ReadAsync(window, cancellation) / reads, 2), _share);
        Add($"{service} writeShare", Math.Round(await load.WriteAsync(window, cancellation) / writes, 2), _share);
        var rebuilt = await generations.NewestAsync(cancellation);
        _metrics[$"{service} recordsMeanwhile"] = (long)rebuilt["done"]!;
        _without[$"{service} readsPerSecond"] = Math.Round(reads);
        _without[$"{service} writesPerSecond"] = Math.Round(writes);
        if ((string?)rebuilt["state"] != "building")
        {
            _notes.Add($"The rebuild of {service} ended before the measuring: its shares need a longer history.");
        }

        await new Backlog(client).DrainAsync(report, cancellation);
        await generations.WaitUntilIdleAsync(report, cancellation);
    }

    private void Add(string metric, double value, BenchTarget bar) =>
        (_metrics[metric], _targets[metric]) = (value, bar);
}

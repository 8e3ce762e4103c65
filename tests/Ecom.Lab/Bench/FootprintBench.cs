using System.Diagnostics;
using System.Globalization;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench;

/// <summary>Measures the memory, CPU and transactions of idle services, and the start-up time of the system.</summary>
internal sealed class FootprintBench(InstanceDirectory instance)
{
    private const double KibibytesPerMebibyte = 1024;
    private static readonly TimeSpan _settle = TimeSpan.FromSeconds(30);

    // A service is idle after a minute without work. Its few jobs that stay awake run once a minute.
    private static readonly TimeSpan _window = TimeSpan.FromMinutes(1);

    /// <summary>Seconds from starting until every service is ready.</summary>
    public static BenchTarget Ready { get; } = new(10, 5, AtLeast: false);

    /// <param name="cold">Stops everything first and times the start.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run. Processes that have started keep running.</param>
    public async Task<BenchResult> RunAsync(bool cold, Action<string> report, CancellationToken cancellation)
    {
        var ready = cold ? await RestartAsync(report, cancellation) : (double?)null;
        var services = ServiceDefinition.All.Select(service => service.Name).ToHashSet();
        RunningSystem.Require(instance.Root);
        report("waiting until the system is idle, then measuring");
        var meter = new CpuMeter(instance);
        await meter.IdleAsync(cancellation);
        await Task.Delay(_window, cancellation);
        var before = await InstanceDatabase.CountTransactionsAsync(instance, cancellation);
        var cores = await meter.CoresAsync(_window, cancellation);
        var transactions = await InstanceDatabase.CountTransactionsAsync(instance, cancellation) - before;
        return ToResult(services, cores, transactions / _window.TotalSeconds, ready);
    }

    private BenchResult ToResult(
        HashSet<string> services, Dictionary<string, double> cores, double transactionsPerSecond, double? ready)
    {
        var memory = ProcessTree.Read(instance).ToDictionary(group => group.Key, group => group.Select(Read).ToArray());
        double Percent(bool ofServices) => Math.Round(
            100 * cores.Where(pair => services.Contains(pair.Key) == ofServices).Sum(pair => pair.Value), 1);
        double Sum(Func<Memory, double> of, bool ofServices) => Math.Round(memory
            .Where(pair => services.Contains(pair.Key) == ofServices).Sum(pair => pair.Value.Sum(of)));
        var metrics = new Dictionary<string, double>
        {
            ["residentMiB"] = Sum(read => read.Resident, ofServices: true),
            ["proportionalMiB"] = Sum(read => read.Proportional, ofServices: true),
            ["serversProportionalMiB"] = Sum(read => read.Proportional, ofServices: false),
            ["idlePercentOfCore"] = Percent(ofServices: true),
            ["serversIdlePercentOfCore"] = Percent(ofServices: false),
            ["transactionsPerSecond"] = Math.Round(transactionsPerSecond, 1),
        };
        if (ready is { } seconds)
        {
            metrics["readySeconds"] = Math.Round(seconds, 1);
        }

        var own = Read(Environment.ProcessId);
        return new BenchResult
        {
            Bench = "footprint",
            Metrics = metrics,
            Yardstick = new Dictionary<string, double> { ["thisCommandResidentMiB"] = Math.Round(own.Resident) },
            Ratio = Math.Round(metrics["residentMiB"] / services.Count / own.Resident, 2),
            Processes = ByProcess(memory, cores),
            Targets = new Dictionary<string, BenchTarget>
            {
                ["residentMiB"] = new(Math.Round(1.2 * 1024), 1024, AtLeast: false),
                ["idlePercentOfCore"] = new(5, 2, AtLeast: false),
                ["readySeconds"] = Ready,
            },
            Notes = ["Resident counts pages that processes share in each of them; proportional divides them."],
        };
    }

    private static Dictionary<string, IReadOnlyDictionary<string, double>> ByProcess(
        Dictionary<string, Memory[]> memory, IReadOnlyDictionary<string, double> cores) =>
        memory.OrderByDescending(pair => pair.Value.Sum(read => read.Proportional)).ToDictionary(
            pair => pair.Key,
            pair => (IReadOnlyDictionary<string, double>)new Dictionary<string, double>
            {
                ["residentMiB"] = Math.Round(pair.Value.Sum(read => read.Resident)),
                ["proportionalMiB"] = Math.Round(pair.Value.Sum(read => read.Proportional)),
                ["privateMiB"] = Math.Round(pair.Value.Sum(read => read.Private)),
                ["idlePercentOfCore"] = Math.Round(100 * cores.GetValueOrDefault(pair.Key), 1),
            });

    private async Task<double> RestartAsync(Action<string> report, CancellationToken cancellation)
    {
        var system = new EcomSystem(instance);
        await system.DownAsync(purge: false, _ => { }, cancellation);
        report("everything is stopped");
        var watch = Stopwatch.StartNew();
        await system.UpAsync(new UpOptions { Built = true }, _ => { }, cancellation);
        var seconds = watch.Elapsed.TotalSeconds;
        report($"ready after {seconds.ToString("0.0", CultureInfo.InvariantCulture)} s; "
            + $"settling for {_settle.TotalSeconds:0} s");
        await Task.Delay(_settle, cancellation);
        return seconds;
    }

    internal static Memory Read(int process)
    {
        // The memory of another user's process or of an exited one cannot be read.
        try
        {
            return Parse(File.ReadAllText($"/proc/{process}/smaps_rollup"));
        }
        catch (Exception hidden) when (hidden is IOException or UnauthorizedAccessException)
        {
            return new Memory(0, 0, 0);
        }
    }

    /// <summary>Mebibytes from <c>/proc/pid/smaps_rollup</c>.</summary>
    internal static Memory Parse(string rollup)
    {
        var values = rollup.Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields.Length == 3)
            .ToDictionary(fields => fields[0], fields => double.Parse(fields[1], CultureInfo.InvariantCulture));
        return new Memory(
            values["Rss:"] / KibibytesPerMebibyte,
            values["Pss:"] / KibibytesPerMebibyte,
            (values["Private_Clean:"] + values["Private_Dirty:"]) / KibibytesPerMebibyte);
    }

    /// <param name="Resident">All pages in memory.</param>
    /// <param name="Proportional">Shared pages divided among those that share them.</param>
    /// <param name="Private">Pages that no other process shares.</param>
    internal sealed record Memory(double Resident, double Proportional, double Private);
}

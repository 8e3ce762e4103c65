using System.Globalization;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>Measures the CPU time of each process of an instance, and of this command, between two readings.</summary>
internal sealed class CpuMeter(InstanceDirectory instance)
{
    public const string Generator = "load generator";
    private const string Machine = "";
    private const double TicksPerSecond = 100;

    // After many events, lists, profiles and forecasts keep being computed for a while.
    private const double QuietCores = 0.4;
    private const int MaxPolls = 6;

    // A service that becomes idle releases its memory within two of these intervals.
    private static readonly TimeSpan _pollInterval = TimeSpan.FromSeconds(10);

    private Dictionary<string, double> _before = [];

    /// <summary>Waits for background work to finish, then returns the cores that each process uses when idle.</summary>
    public async Task<IReadOnlyDictionary<string, double>> IdleAsync(CancellationToken cancellation)
    {
        for (var poll = 0; poll < MaxPolls; poll++)
        {
            if ((await CoresAsync(_pollInterval, cancellation)).Values.Sum() <= QuietCores)
            {
                break;
            }
        }

        return await CoresAsync(_pollInterval, cancellation);
    }

    /// <summary>Starts the measurement.</summary>
    public void Start() => _before = Read();

    /// <summary>Returns the CPU seconds since <see cref="Start"/> by process name, highest first.</summary>
    /// <param name="others">The CPU seconds of everything else on the machine, including kernel threads.</param>
    public IReadOnlyDictionary<string, double> Stop(out double others)
    {
        var spent = Read().ToDictionary(
            reading => reading.Key, reading => reading.Value - _before.GetValueOrDefault(reading.Key));
        spent.Remove(Machine, out var all);
        others = Math.Max(0, all - spent.Values.Sum());
        return spent.Where(pair => pair.Value > 0).OrderByDescending(pair => pair.Value).ToDictionary();
    }

    /// <summary>Returns the cores that each process uses during a time.</summary>
    public async Task<Dictionary<string, double>> CoresAsync(TimeSpan during, CancellationToken cancellation)
    {
        Start();
        await Task.Delay(during, cancellation);
        return Stop(out _).Where(process => process.Key != Generator)
            .ToDictionary(process => process.Key, process => process.Value / during.TotalSeconds);
    }

    private Dictionary<string, double> Read()
    {
        // The time of exited children is included in their parent's.
        var seconds = ProcessTree.Read(instance).ToDictionary(group => group.Key, group => group.Sum(ReadSeconds));
        seconds[Generator] = Environment.CpuUsage.TotalTime.TotalSeconds;
        seconds[Machine] = MachineSeconds(File.ReadLines("/proc/stat").First());
        return seconds;
    }

    private static double ReadSeconds(int process)
    {
        try
        {
            return ProcessSeconds(File.ReadAllText($"/proc/{process}/stat"));
        }
        catch (IOException)
        {
            // It has ended since it was listed.
            return 0;
        }
    }

    /// <summary>Parses the CPU time of a process and its exited children from <c>/proc/pid/stat</c>.</summary>
    internal static double ProcessSeconds(string stat) =>
        stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[11..15].Sum(Number) / TicksPerSecond;

    /// <summary>
    /// Busy time of all cores from the first line of <c>/proc/stat</c>: user, nice, system, interrupts.
    /// </summary>
    internal static double MachineSeconds(string line)
    {
        var fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return (fields[1..4].Sum(Number) + fields[6..8].Sum(Number)) / TicksPerSecond;
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}

using System.Globalization;

namespace Ecom.IntegrationTests;

/// <summary>Runs as many test classes concurrently as keep the cores busy, and no more.</summary>
/// <remarks>
/// Some classes mostly wait and others mostly compute, so no fixed number fits. One class too many is not free, because
/// its services poll their servers for as long as they live.
/// </remarks>
internal static class BusyCores
{
    private const int MinConcurrency = 3;

    // PostgreSQL has connections for this many.
    private const int MaxConcurrency = 8;
    private const double MaxIdleShare = 0.15;
    private static readonly TimeSpan _sampleTime = TimeSpan.FromMilliseconds(400);

    /// <summary>Starts the items in their order, and waits for all of them.</summary>
    public static async Task ForEachAsync<T>(IEnumerable<T> items, Func<T, Task> run)
    {
        var started = new List<Task>();
        foreach (var item in items)
        {
            while (started.Count(task => !task.IsCompleted) is var running && running >= GetMinimum())
            {
                if (await MeasureIdleShareAsync() > MaxIdleShare && running < MaxConcurrency)
                {
                    break;
                }
            }

            started.Add(Task.Run(() => run(item)));
        }

        await Task.WhenAll(started);

        // The first item is the largest, and can keep the cores busy by itself.
        int GetMinimum() => started is [{ IsCompleted: false }, ..] ? 1 : MinConcurrency;
    }

    private static async Task<double> MeasureIdleShareAsync()
    {
        var before = ReadTicks();
        await Task.Delay(_sampleTime, TimeProvider.System);
        var after = ReadTicks();
        return (after.Idle - before.Idle) / (after.Total - before.Total);
    }

    // The fourth and fifth numbers are the ticks in which the cores were idle or waited for a disk.
    private static (double Idle, double Total) ReadTicks()
    {
        var ticks = File.ReadLines("/proc/stat").First().Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..9]
            .Select(number => double.Parse(number, CultureInfo.InvariantCulture)).ToArray();
        return (ticks[3] + ticks[4], ticks.Sum());
    }
}

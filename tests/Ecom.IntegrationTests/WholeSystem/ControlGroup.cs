using System.Globalization;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>A Linux control group of either version, below which Docker puts containers.</summary>
internal sealed record ControlGroup(string Name)
{
    // The file cache is left out, because the kernel can reclaim it.
    private static readonly string[] _counters = ["anon", "shmem", "total_rss", "total_shmem"];
    private static readonly EnumerationOptions _everywhere = new() { RecurseSubdirectories = true };

    private string? _file;

    /// <summary>Returns the most bytes that the group held while a task ran.</summary>
    public async Task<long> MeasurePeakAsync(Task work)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        var peak = 0L;
        while (!work.IsCompleted && await timer.WaitForNextTickAsync())
        {
            peak = Math.Max(peak, ReadBytes());
        }

        return peak;
    }

    private long ReadBytes()
    {
        // Docker creates the group with the first container, possibly below its own.
        _file ??= Directory.EnumerateDirectories("/sys/fs/cgroup", Name, _everywhere)
            .Select(folder => Path.Combine(folder, "memory.stat")).FirstOrDefault(File.Exists);
        return (_file is null ? [] : File.ReadAllLines(_file))
            .Select(line => line.Split(' '))
            .Where(counter => _counters.Contains(counter[0]))
            .Sum(counter => long.Parse(counter[1], CultureInfo.InvariantCulture));
    }
}

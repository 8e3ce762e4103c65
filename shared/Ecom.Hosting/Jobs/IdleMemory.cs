using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace Ecom.Hosting.Jobs;

/// <summary>
/// Releases memory after a period of load. The garbage collector runs only on allocation, so an idle service would hold
/// its peak memory for hours. After a small import, this saves the nine services about 700 MiB.
/// </summary>
/// <remarks>
/// Runs one compacting collection in the first quiet interval after heavy allocation. It takes tens of milliseconds
/// while no request is waiting. An idle service also produces garbage, which is collected at a lower threshold once two
/// minutes of it have accumulated.
/// </remarks>
internal sealed class IdleMemory : BackgroundService
{
    private const long QuietBytes = 8 * 1024 * 1024;
    private const long MaxThresholdBytes = 32 * 1024 * 1024;
    private const long MinThresholdBytes = 4 * 1024 * 1024;
    private const int IdleIntervals = 12;
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);

    private long _allocated;
    private long _collectedAt;

    /// <summary>Returns whether a collection is due, given the total bytes that the process has allocated.</summary>
    public bool IsDue(long allocated)
    {
        var recent = allocated - _allocated;
        _allocated = allocated;
        var threshold = Math.Clamp(recent * IdleIntervals, MinThresholdBytes, MaxThresholdBytes);
        if (recent >= QuietBytes || allocated - _collectedAt < threshold)
        {
            return false;
        }

        _collectedAt = allocated;
        return true;
    }

    /// <summary>
    /// Releases pages that the runtime has freed, mostly after compiling, but that the GNU C library would retain.
    /// </summary>
    public static void ReleaseNative()
    {
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out _))
        {
            _ = Trim(keep: 0);
        }
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(_interval);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (IsDue(GC.GetTotalAllocatedBytes()))
            {
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

                // The runtime frees its own memory in the seconds after a collection.
                await Task.Delay(_interval / 2, stoppingToken);
                ReleaseNative();
            }
        }
    }

    [DllImport("libc", EntryPoint = "malloc_trim")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Trim(nuint keep);
}

using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>
/// Gives memory back after a load. The collector runs when something is allocated, so a service that falls idle would
/// keep for hours what its busiest minute needed; eight of them share a small machine.
/// </summary>
/// <remarks>
/// One compacting collection in the first quiet interval after much was allocated: tens of milliseconds, when nothing
/// waits for them. Idling leaves garbage too; less of that is enough, once it is two minutes' worth.
/// </remarks>
internal sealed class IdleMemory : BackgroundService
{
    private const long QuietBytes = 8 * 1024 * 1024;
    private const long MuchBytes = 32 * 1024 * 1024;
    private const long LittleBytes = 4 * 1024 * 1024;
    private const int IdleIntervals = 12;
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);

    private long _allocated;
    private long _collectedAt;

    /// <summary>Whether it is time to collect, given all that the process has allocated so far.</summary>
    public bool IsDue(long allocated)
    {
        var lately = allocated - _allocated;
        _allocated = allocated;
        var enough = Math.Clamp(lately * IdleIntervals, LittleBytes, MuchBytes);
        if (lately >= QuietBytes || allocated - _collectedAt < enough)
        {
            return false;
        }

        _collectedAt = allocated;
        return true;
    }

    /// <summary>
    /// Returns the pages that the runtime has freed, mostly after compiling, and that the GNU C library would keep.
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

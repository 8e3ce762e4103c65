using System.Security.Cryptography;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>Timers that tick together: waking a process costs more than asking whether there is work.</summary>
public sealed class SharedTicks(TimeSpan interval)
{
    // Longer intervals belong to real work, which should not all start at once.
    private const int LongestSharedMs = 2_000;

    // Another one in each process, so that a request never waits behind the ticks of all services.
    private static readonly long _phaseMs = RandomNumberGenerator.GetInt32(LongestSharedMs);

    private readonly long _intervalMs = Math.Max(1, (long)interval.TotalMilliseconds);
    private long _tickedAtMs = Environment.TickCount64;

    /// <summary>Waits for the next tick; returns at once if one has passed since the last wait.</summary>
    /// <returns>False if it was cancelled.</returns>
    public async Task<bool> WaitAsync(CancellationToken cancellation)
    {
        var dueMs = NextAfter(_tickedAtMs);
        await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(0, dueMs - Environment.TickCount64)), cancellation)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _tickedAtMs = Math.Max(dueMs, Environment.TickCount64);
        return !cancellation.IsCancellationRequested;
    }

    /// <summary>The tick that follows one, in milliseconds of the machine's clock.</summary>
    internal long NextAfter(long atMs) =>
        atMs + _intervalMs - (_intervalMs > LongestSharedMs ? 0 : (atMs + _phaseMs) % _intervalMs);
}

using System.Security.Cryptography;

namespace Ecom.Hosting.Jobs;

/// <summary>Aligns the timers of a process, because waking the process costs more than checking for work.</summary>
public sealed class SharedTicks(TimeSpan interval)
{
    // Jobs with longer intervals do real work and should not all start at the same time.
    private const int MaxSharedMs = 2_000;

    // Each process has its own phase, so that a request never waits behind the ticks of all services.
    private static readonly long _phaseMs = RandomNumberGenerator.GetInt32(MaxSharedMs);

    private readonly long _intervalMs = Math.Max(1, (long)interval.TotalMilliseconds);
    private long _tickedAtMs = Environment.TickCount64;
    private volatile TaskCompletionSource _woken = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Ends the current wait, or else the next one.</summary>
    public void Wake() => _woken.TrySetResult();

    /// <summary>Skips the ticks within a time from now. <see cref="Wake"/> still ends a wait.</summary>
    public void Pause(TimeSpan length) => _tickedAtMs = Environment.TickCount64 + (long)length.TotalMilliseconds;

    /// <summary>Waits for the next tick. Returns immediately if a tick has passed since the last wait.</summary>
    /// <returns>False if it was cancelled.</returns>
    public Task<bool> WaitAsync(CancellationToken cancellation) => WaitAsync(TimeSpan.MaxValue, cancellation);

    /// <summary>Waits for the next tick, but no longer than a timeout.</summary>
    /// <returns>False if it was cancelled.</returns>
    public async Task<bool> WaitAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        var dueMs = NextAfter(_tickedAtMs);
        var untilDue = TimeSpan.FromMilliseconds(Math.Max(0, dueMs - Environment.TickCount64));
        using var timer = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await Task.WhenAny(_woken.Task, Task.Delay(untilDue < timeout ? untilDue : timeout, timer.Token));
        if (_woken.Task.IsCompleted)
        {
            await timer.CancelAsync();
            _woken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
        else if (untilDue <= timeout)
        {
            _tickedAtMs = Math.Max(dueMs, Environment.TickCount64);
        }

        return !cancellation.IsCancellationRequested;
    }

    /// <summary>Returns the time of the tick after the given one, in milliseconds of the system tick count.</summary>
    internal long NextAfter(long atMs) =>
        atMs + _intervalMs - (_intervalMs > MaxSharedMs ? 0 : (atMs + _phaseMs) % _intervalMs);
}

using System.Security.Cryptography;

namespace Ecom.Hosting.Jobs;

/// <summary>
/// A timer that slows down while nothing changes. The timers of a process are aligned, because waking the process costs
/// more than checking for work.
/// </summary>
public sealed class SharedTicks(TimeSpan interval)
{
    // Jobs with longer intervals do real work and should not all start at the same time.
    private const int MaxSharedMs = 2_000;

    // Each process has its own phase, so that a request never waits behind the ticks of all services.
    private static readonly long _phaseMs = RandomNumberGenerator.GetInt32(MaxSharedMs);

    private readonly long _intervalMs = Math.Max(1, (long)interval.TotalMilliseconds);
    private long _tickedAtMs = Environment.TickCount64;
    private long _changedAtMs = Environment.TickCount64;
    private volatile TaskCompletionSource _woken = CreateSignal();
    private volatile TaskCompletionSource _changed = CreateSignal();

    /// <summary>Ends the current wait, or else the next one.</summary>
    public void Wake() => _woken.TrySetResult();

    /// <summary>Ends the current wait, or else the next one, as soon as the interval allows.</summary>
    public void NotifyChange() => _changed.TrySetResult();

    /// <summary>Skips the ticks within a time from now. <see cref="Wake"/> still ends a wait.</summary>
    public void Pause(TimeSpan length) => _tickedAtMs = Environment.TickCount64 + (long)length.TotalMilliseconds;

    /// <summary>Waits for the next tick. Returns immediately if a tick has passed since the last wait.</summary>
    /// <returns>False if it was cancelled.</returns>
    public Task<bool> WaitAsync(CancellationToken cancellation) =>
        WaitAsync(TimeSpan.Zero, TimeSpan.MaxValue, cancellation);

    /// <summary>Waits for the next tick. Without a change, each wait is twice as long as the one before.</summary>
    /// <param name="maxInterval">The limit of that growth.</param>
    /// <param name="timeout">Ends the wait for the next tick early.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>False if it was cancelled.</returns>
    public async Task<bool> WaitAsync(TimeSpan maxInterval, TimeSpan timeout, CancellationToken cancellation)
    {
        var (tickMs, pollMs) = (NextAfter(_tickedAtMs), NextPoll(_tickedAtMs, _changedAtMs, maxInterval));
        if (pollMs > tickMs)
        {
            await WaitForAsync([_woken.Task, _changed.Task], TimeUntil(pollMs), cancellation);
        }

        var untilTick = TimeUntil(tickMs);
        await WaitForAsync([_woken.Task], untilTick < timeout ? untilTick : timeout, cancellation);
        var isWoken = _woken.Task.IsCompleted;
        if (!isWoken && untilTick <= timeout)
        {
            _tickedAtMs = Math.Max(tickMs, Environment.TickCount64);
        }

        // The work that follows sees every change that was notified before this point.
        _changedAtMs = isWoken || _changed.Task.IsCompleted ? Environment.TickCount64 : _changedAtMs;
        _woken = isWoken ? CreateSignal() : _woken;
        _changed = _changed.Task.IsCompleted ? CreateSignal() : _changed;
        return !cancellation.IsCancellationRequested;
    }

    /// <summary>Waits without ticks until a signal, a call of Wake or NotifyChange, or the timeout.</summary>
    internal Task SleepAsync(Task signal, TimeSpan timeout, CancellationToken cancellation) =>
        WaitForAsync([signal, _woken.Task, _changed.Task], timeout, cancellation);

    /// <summary>Returns the time of the tick after the given one, in milliseconds of the system tick count.</summary>
    internal long NextAfter(long atMs) =>
        atMs + _intervalMs - (_intervalMs > MaxSharedMs ? 0 : (atMs + _phaseMs) % _intervalMs);

    /// <summary>Returns the time of the next tick that is used if nothing changes.</summary>
    internal long NextPoll(long tickedAtMs, long changedAtMs, TimeSpan maxInterval)
    {
        var waitMs = Math.Min(tickedAtMs - changedAtMs, (long)maxInterval.TotalMilliseconds);
        return NextAfter(tickedAtMs + Math.Max(0, waitMs - _intervalMs));
    }

    private static TaskCompletionSource CreateSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static TimeSpan TimeUntil(long atMs) =>
        TimeSpan.FromMilliseconds(Math.Max(0, atMs - Environment.TickCount64));

    private static async Task WaitForAsync(Task[] signals, TimeSpan timeout, CancellationToken cancellation)
    {
        using var timer = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await Task.WhenAny([.. signals, Task.Delay(timeout, timer.Token)]);
        timer.Cancel();
    }
}

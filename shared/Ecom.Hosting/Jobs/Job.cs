using System.Diagnostics;
using System.Security.Cryptography;
using Microsoft.Extensions.Hosting;

namespace Ecom.Hosting.Jobs;

/// <summary>Background work that runs when one of its tables changes, or else at an interval.</summary>
/// <remarks>
/// After a change, a job also runs once more after one interval, then after two, four and so on. This finds work that
/// becomes due with time, such as a retry, and work whose change was not reported. In an idle process, a job sleeps
/// through these runs until it is told of a change or its <see cref="IdleInterval"/> has passed.
/// </remarks>
/// <param name="interval">The time between runs, which is a minimum if the job has <see cref="Tables"/>.</param>
public abstract class Job(TimeSpan interval) : BackgroundService
{
    private static readonly TimeSpan _frequent = TimeSpan.FromSeconds(20);

    private readonly SharedTicks _ticks = new(interval);

    // Idle jobs that all ran at once would keep the whole connection pool open.
    private readonly double _jitter = RandomNumberGenerator.GetInt32(80, 101) / 100.0;
    private long _begunAt = Stopwatch.GetTimestamp();
    private long _toldAt;
    private volatile bool _isTold;

    /// <summary>The tables whose changes wake the job. A migration must pass each to <c>watch_tables</c>.</summary>
    public virtual IReadOnlyList<string> Tables => [];

    /// <summary>The number of completed cycles, including those that failed or found no work.</summary>
    internal long Cycles { get; private set; }

    /// <summary>The number of cycles that have begun.</summary>
    internal long BegunCycles { get; private set; } = 1;

    /// <summary>The number of calls of <see cref="RunAgain"/>.</summary>
    internal long Notifications { get; private set; }

    /// <summary>Tells whether the process is idle. A job without one never sleeps.</summary>
    internal JobWaker? Waker { get; set; }

    /// <summary>Whether the job is doing long work, which keeps the process from being idle.</summary>
    protected internal virtual bool IsBusy =>
        ExecuteTask is { IsCompleted: false } && BegunCycles > Cycles && SinceBegun > TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long the job sleeps in an idle process. Use zero if someone outside Ecom waits for work that becomes due
    /// with time.
    /// </summary>
    protected virtual TimeSpan IdleInterval => TimeSpan.FromMinutes(10) * _jitter;

    /// <summary>The longest time between runs while none of the <see cref="Tables"/> changes.</summary>
    protected virtual TimeSpan MaxInterval => TimeSpan.FromMinutes(1);

    private TimeSpan SinceBegun => Stopwatch.GetElapsedTime(_begunAt);

    // The runs that follow a change are made in an idle process too.
    private bool IsAsleep =>
        !_isTold && Waker is { IsIdle: true } && Stopwatch.GetElapsedTime(_toldAt) >= Waker.IdleAfter
        && SinceBegun < IdleInterval;

    /// <summary>Triggers a run as soon as the interval allows.</summary>
    protected internal void RunAgain()
    {
        Notifications++;
        (_isTold, _toldAt) = (true, Stopwatch.GetTimestamp());
        _ticks.NotifyChange();
    }

    /// <summary>Triggers a run now, or right after the current run ends.</summary>
    protected internal void Wake()
    {
        _isTold = true;
        Waker?.NotifyActive();
        _ticks.Wake();
    }

    /// <summary>Postpones the next run, so that costly work takes only a small share of the time.</summary>
    protected void Pause(TimeSpan length) => _ticks.Pause(length);

    /// <summary>Ends a cycle and waits until the next one is due.</summary>
    /// <returns>False if it was cancelled.</returns>
    protected Task<bool> WaitAsync(CancellationToken cancellation) => WaitAsync(retryAfter: null, cancellation);

    /// <summary>Ends a cycle that may have failed. A failed one is repeated without waiting for a change.</summary>
    /// <param name="retryAfter">After a failure, the longest time to wait.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>False if it was cancelled.</returns>
    protected async Task<bool> WaitAsync(TimeSpan? retryAfter, CancellationToken cancellation)
    {
        Cycles++;
        var maxInterval = Tables is [] || retryAfter is not null ? TimeSpan.Zero : MaxInterval * _jitter;
        bool isDue;
        while ((isDue = await _ticks.WaitAsync(maxInterval, retryAfter ?? TimeSpan.MaxValue, cancellation))
            && retryAfter is null && Waker?.Activation is { } activation && IsAsleep)
        {
            // Frequent ticks would keep waking the process. Rare ones go on, so that the first request after a quiet
            // time does not meet all jobs at once.
            if (Tables is [] && interval < _frequent && IdleInterval - SinceBegun is { Ticks: > 0 } rest)
            {
                await _ticks.SleepAsync(activation, rest, cancellation);
            }
        }

        (_isTold, _begunAt) = (false, Stopwatch.GetTimestamp());
        BegunCycles++;
        return isDue;
    }
}

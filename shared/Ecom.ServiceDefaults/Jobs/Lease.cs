using System.Diagnostics;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>A held lease: renewed in the background until disposed.</summary>
public sealed class Lease : IAsyncDisposable
{
    private readonly Leases _leases;

    // Not disposed: a renewal that is under way may still reach it. Its timer ends when it is cancelled.
    private readonly CancellationTokenSource _lost = new();
    private long _askedAt;

    internal Lease(Leases leases, string name, TimeSpan duration, long askedAt)
    {
        (_leases, Name, Duration) = (leases, name, duration);
        Extend(askedAt);
    }

    /// <summary>
    /// Cancelled when the lease was lost or not renewed in time: stop, another replica may be at work.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    internal string Name { get; }

    internal TimeSpan Duration { get; }

    /// <summary>By the clock too: in a process that was suspended, a job may wake before the timer does.</summary>
    internal bool IsHeld => !_lost.IsCancellationRequested && Left > TimeSpan.Zero;

    // The last sixth is for the work to stop before another replica may begin.
    internal TimeSpan Left => (Duration * 5 / 6) - Stopwatch.GetElapsedTime(Volatile.Read(ref _askedAt));

    /// <summary>Gives the lease back.</summary>
    public async ValueTask DisposeAsync()
    {
        await _leases.ReleaseAsync(this);
        await _lost.CancelAsync();
    }

    /// <summary>Counts its time from when the database was asked for it: the row cannot expire earlier.</summary>
    internal void Extend(long askedAt)
    {
        Volatile.Write(ref _askedAt, askedAt);
        _lost.CancelAfter(TimeSpan.FromTicks(Math.Max(0, Left.Ticks)));
    }

    internal void Lose() => _ = _lost.CancelAsync();
}

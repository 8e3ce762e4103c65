using System.Diagnostics;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>An acquired lease, which is renewed in the background until it is disposed.</summary>
public sealed class Lease : IAsyncDisposable
{
    private readonly Leases _leases;

    // Not disposed, because a renewal in flight may still use it. Cancelling it stops its timer.
    private readonly CancellationTokenSource _lost = new();
    private long _askedAt;

    internal Lease(Leases leases, string name, TimeSpan duration, long askedAt)
    {
        (_leases, Name, Duration) = (leases, name, duration);
        Extend(askedAt);
    }

    /// <summary>
    /// Cancelled when the lease is lost or not renewed in time. The work must stop, because another replica may have
    /// taken over.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    internal string Name { get; }

    internal TimeSpan Duration { get; }

    /// <summary>
    /// Also checks the clock, because in a process that was suspended a job may resume before the timer fires.
    /// </summary>
    internal bool IsHeld => !_lost.IsCancellationRequested && Left > TimeSpan.Zero;

    // The last sixth of the duration is reserved for the work to stop before another replica can start.
    internal TimeSpan Left => (Duration * 5 / 6) - Stopwatch.GetElapsedTime(Volatile.Read(ref _askedAt));

    /// <summary>Releases the lease.</summary>
    public async ValueTask DisposeAsync()
    {
        await _leases.ReleaseAsync(this);
        await _lost.CancelAsync();
    }

    /// <summary>
    /// Extends the lease from the time the database request was sent, because the row cannot expire earlier than that
    /// implies.
    /// </summary>
    internal void Extend(long askedAt)
    {
        Volatile.Write(ref _askedAt, askedAt);
        _lost.CancelAfter(TimeSpan.FromTicks(Math.Max(0, Left.Ticks)));
    }

    internal void Lose() => _ = _lost.CancelAsync();
}

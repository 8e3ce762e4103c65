using System.Diagnostics;

namespace Ecom.Storage.Jobs;

/// <summary>An acquired lease, which is renewed in the background until it is disposed.</summary>
public sealed class Lease : IAsyncDisposable
{
    private readonly Leases _leases;

    // Not disposed, because a renewal in flight may still use it. Cancelling it stops its timer.
    private readonly CancellationTokenSource _lost = new();
    private long _requestedAt;

    internal Lease(Leases leases, string name, TimeSpan duration, long requestedAt)
    {
        (_leases, Name, Duration) = (leases, name, duration);
        Extend(requestedAt);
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
    internal bool IsHeld => !_lost.IsCancellationRequested && Remaining > TimeSpan.Zero;

    // The last sixth of the duration is reserved for the work to stop before another replica can start.
    internal TimeSpan Remaining => (Duration * 5 / 6) - Stopwatch.GetElapsedTime(Volatile.Read(ref _requestedAt));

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
    internal void Extend(long requestedAt)
    {
        Volatile.Write(ref _requestedAt, requestedAt);
        _lost.CancelAfter(TimeSpan.FromTicks(Math.Max(0, Remaining.Ticks)));
    }

    internal void MarkLost() => _ = _lost.CancelAsync();
}

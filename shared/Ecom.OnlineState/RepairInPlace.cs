namespace Ecom.OnlineState;

/// <summary>
/// Keeps values that a service overwrites in Redis complete. It saves checkpoints, and after a loss has the service
/// write the affected values again. One job calls it, while none of its writes is in flight.
/// </summary>
public abstract class RepairInPlace(CheckpointStore checkpoints, TimeProvider clock)
{
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _retryInterval = TimeSpan.FromSeconds(1);

    private (string? Key, string Epoch, long At, bool IsSaved)? _last;

    /// <summary>Returns whether a checkpoint is due. After a change of the key or epoch, it is due at once.</summary>
    protected bool IsDue(string? key, string epoch) => _last is not { } last
        || (last.Key, last.Epoch) != (key, epoch)
        || clock.GetElapsedTime(last.At) >= (last.IsSaved ? _interval : _retryInterval);

    /// <summary>Repairs the values if Redis lost some, and saves a checkpoint once they are complete.</summary>
    /// <param name="key">The key of the checkpoint; null if there are no values.</param>
    /// <param name="dataEpoch">The epoch in which the values were last complete.</param>
    /// <param name="epoch">The current epoch of Redis.</param>
    /// <param name="repair">Writes the lost values again, or queues them. It returns false if it cannot.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    protected async Task RecoverAsync(
        string? key,
        string? dataEpoch,
        string epoch,
        Func<CheckpointStatus, Task<bool>> repair,
        CancellationToken cancellation)
    {
        var status = key is null ? null : await checkpoints.GetStatusAsync(key, dataEpoch, epoch);
        if (status is { State: not CheckpointState.Current } ? await repair(status) : IsDue(key, epoch))
        {
            var position = await AddPositionAsync(cancellation);
            var isSaved = key is null || await checkpoints.TrySaveAsync(key, position, epoch);
            _last = (key, epoch, clock.GetTimestamp(), isSaved);
        }
    }

    /// <summary>Returns a new point in the service's history, before which every write has completed.</summary>
    protected abstract Task<long> AddPositionAsync(CancellationToken cancellation);
}

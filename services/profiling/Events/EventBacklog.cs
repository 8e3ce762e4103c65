using System.Collections.Concurrent;
using Ecom.Messaging;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Events;

/// <summary>
/// Tells whether events are still on their way. Until they are stored, a cart that was bought looks abandoned.
/// </summary>
internal sealed partial class EventBacklog(
    Broker broker,
    IOptions<ProfilingOptions> options,
    TimeProvider clock,
    ILogger<EventBacklog> logger)
{
    private static readonly string[] _queues = [QueueNames.GetLive("profiling"), QueueNames.GetHistory("profiling")];

    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _maxWriteTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan _maxGap = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _maxWait = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<Task, long> _writes = [];

    private long? _checkedAt;
    private long? _waitingSince;
    private long _busyAt;
    private bool _wasBusy;

    /// <summary>Waits for the write of a message, which has left its queue but is not stored yet.</summary>
    public async Task TrackAsync(Task write)
    {
        _writes[write] = clock.GetTimestamp();
        try
        {
            await write;
        }
        finally
        {
            _writes.TryRemove(write, out _);
        }
    }

    /// <summary>
    /// Returns true until the queues have been empty for a while, because they don't show what other replicas and
    /// ingestion's outbox hold. A backlog that never ends is ignored after an hour.
    /// </summary>
    public async Task<bool> MustWaitAsync(CancellationToken cancellation)
    {
        var settleTime = options.Value.BacklogSettleTime;
        if (_waitingSince is { } since && clock.GetElapsedTime(_busyAt) < settleTime)
        {
            return clock.GetElapsedTime(since) < _maxWait;
        }

        var isInterrupted = _checkedAt is not { } last || clock.GetElapsedTime(last) > _maxGap + settleTime;
        var isBusy = isInterrupted || await IsBusyAsync(cancellation);
        _checkedAt = clock.GetTimestamp();
        if (isBusy || _wasBusy)
        {
            (_busyAt, _wasBusy) = (_checkedAt.Value, isBusy);
            _waitingSince ??= _busyAt;
            return clock.GetElapsedTime(_waitingSince.Value) < _maxWait;
        }

        _waitingSince = null;
        return false;
    }

    /// <summary>Returns whether messages wait in the queues or for a slow write right now.</summary>
    private async Task<bool> IsBusyAsync(CancellationToken cancellation) =>
        _writes.Any(write => clock.GetElapsedTime(write.Value) > _maxWriteTime)
        || !await AreQueuesEmptyAsync(cancellation);

    private async Task<bool> AreQueuesEmptyAsync(CancellationToken cancellation)
    {
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limited.CancelAfter(_timeout);
        try
        {
            foreach (var queue in _queues)
            {
                var state = await broker.ReadQueueAsync(queue, limited.Token);
                if (state is not { Messages: 0, Consumers: > 0 })
                {
                    return false;
                }
            }

            return true;
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested)
        {
            LogUnknown(error);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Cannot read the length of the queues, so audiences wait")]
    private partial void LogUnknown(Exception error);
}

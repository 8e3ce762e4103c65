using Ecom.Fraud.Alerts;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Jobs;

namespace Ecom.Fraud.Jobs;

/// <summary>
/// Polls for new events on behalf of all streams, so that each stream queries only when there are some.
/// </summary>
internal sealed class EventFeed(EventLog events, StreamSlots slots, ILogger<EventFeed> logger)
    : Follower("the events of alerts", TimeSpan.FromMilliseconds(250), logger)
{
    private long _last = -1;
    private TaskCompletionSource _moved = NewSource();

    /// <summary>A task that completes when there are new events. Get it before reading the existing events.</summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    protected override async Task FollowAsync(CancellationToken cancellation)
    {
        if (!slots.IsAnyTaken)
        {
            return;
        }

        var last = await events.ReadLastAsync(cancellation);
        if (last != _last)
        {
            _last = last;
            Interlocked.Exchange(ref _moved, NewSource()).SetResult();
        }
    }

    private static TaskCompletionSource NewSource() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}

using Ecom.Hosting.Jobs;

namespace Ecom.Fraud.Alerts;

/// <summary>
/// Looks for new events on behalf of all streams, so that each stream queries only when there are some.
/// </summary>
internal sealed class EventFeed(EventLogStore events, StreamSlots slots, ILogger<EventFeed> logger)
    : PollingCache("the events of alerts", TimeSpan.FromMilliseconds(250), logger)
{
    private long _last = -1;
    private TaskCompletionSource _changed = NewSource();

    public override IReadOnlyList<string> Tables => ["alert_events"];

    /// <summary>A task that completes when there are new events. Get it before reading the existing events.</summary>
    public Task Changed => Volatile.Read(ref _changed).Task;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (!slots.IsAnyTaken)
        {
            return;
        }

        var last = await events.ReadLastAsync(cancellation);
        if (last != _last)
        {
            _last = last;
            Interlocked.Exchange(ref _changed, NewSource()).SetResult();
        }
    }

    private static TaskCompletionSource NewSource() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}

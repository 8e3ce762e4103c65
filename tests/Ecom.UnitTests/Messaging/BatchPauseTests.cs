using Ecom.Messaging;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Messaging;

/// <summary>After a slow batch, non-urgent messages are collected for longer.</summary>
public sealed class BatchPauseTests
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(30);

    private readonly WatchedClock _clock = new();
    private readonly TaskCompletionSource<int> _afterSlow = new();
    private MessageBatcher<string> _groups = null!;

    [Theory]
    [InlineData(100, 400)]
    [InlineData(5_000, 1_000)]
    public async Task The_pause_is_four_times_the_work_and_at_most_a_second(int workMs, int restMs)
    {
        WriteSlowGroup(workMs, "view");

        Assert.Equal(TimeSpan.FromMilliseconds(restMs), await _clock.Pause.Task.WaitAsync(_timeout));
        Send("view");
        _clock.Advance(TimeSpan.FromMilliseconds(restMs));

        Assert.Equal(2, await _afterSlow.Task.WaitAsync(_timeout));
    }

    [Theory]
    [InlineData("order", 1)]
    [InlineData("view", 47)]
    public async Task An_urgent_message_or_a_backlog_ends_the_pause(string message, int count)
    {
        WriteSlowGroup(100, "view");
        await _clock.Pause.Task.WaitAsync(_timeout);

        Send([.. Enumerable.Repeat(message, count)]);

        Assert.Equal(count + 1, await _afterSlow.Task.WaitAsync(_timeout));
    }

    [Theory]
    [InlineData("order", 1)]
    [InlineData("view", 47)]
    public async Task There_is_no_pause_while_an_urgent_message_or_a_backlog_waits(string message, int count)
    {
        WriteSlowGroup(100, ["view", .. Enumerable.Repeat(message, count)]);

        Assert.Equal(count + 1, await _afterSlow.Task.WaitAsync(_timeout));
    }

    [Fact]
    public async Task A_batcher_that_always_lingers_writes_a_slow_stream_in_batches()
    {
        var sizes = new List<int>();
        _groups = new MessageBatcher<string>(20, WriteAsync, linger: TimeSpan.FromHours(1)) { AlwaysLingers = true };
        await _groups.WriteAsync("first", default);
        for (var sent = 1; sent < 20; sent++)
        {
            Send("next");
            await Task.Yield();
        }

        await _groups.WriteAsync("last", default).WaitAsync(_timeout);

        Assert.Equal([1, 20], sizes);

        Task WriteAsync(IReadOnlyList<string> group, CancellationToken cancellation)
        {
            sizes.Add(group.Count);
            return Task.CompletedTask;
        }
    }

    private void WriteSlowGroup(int workMs, params string[] meanwhile)
    {
        _groups = new MessageBatcher<string>(256, WriteAsync, linger: TimeSpan.FromMilliseconds(1))
        {
            CanWait = message => message == "view",
            Clock = _clock,
        };
        Send("first");

        Task WriteAsync(IReadOnlyList<string> group, CancellationToken cancellation)
        {
            switch (group[0])
            {
                case "first":
                    Send("slow", "slow");
                    break;
                case "slow":
                    _clock.Advance(TimeSpan.FromMilliseconds(workMs));
                    Send(meanwhile);
                    break;
                default:
                    _afterSlow.TrySetResult(group.Count);
                    break;
            }

            return Task.CompletedTask;
        }
    }

    private void Send(params string[] messages) => Array.ForEach(messages, one => _ = _groups.WriteAsync(one, default));

    private sealed class WatchedClock : FakeTimeProvider
    {
        public TaskCompletionSource<TimeSpan> Pause { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Pause.TrySetResult(dueTime);
            return timer;
        }
    }
}

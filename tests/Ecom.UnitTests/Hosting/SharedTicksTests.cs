using Ecom.Hosting.Jobs;

namespace Ecom.UnitTests.Hosting;

public sealed class SharedTicksTests
{
    [Fact]
    public async Task Waking_ends_one_wait_even_if_it_has_not_begun()
    {
        var ticks = new SharedTicks(TimeSpan.FromDays(1));
        ticks.Wake();
        Assert.True(await ticks.WaitAsync(default));

        var second = ticks.WaitAsync(default);
        Assert.False(second.IsCompleted);
        ticks.Wake();
        Assert.True(await second);
    }

    [Fact]
    public async Task A_pause_skips_ticks_but_not_a_waking()
    {
        var paused = new SharedTicks(TimeSpan.FromMilliseconds(1));
        paused.Pause(TimeSpan.FromDays(1));

        var wait = paused.WaitAsync(default);
        await new SharedTicks(TimeSpan.FromMilliseconds(50)).WaitAsync(default);

        Assert.False(wait.IsCompleted);
        paused.Wake();
        Assert.True(await wait);
    }

    [Fact]
    public void Without_a_change_the_waits_double_up_to_their_limit()
    {
        var ticks = new SharedTicks(TimeSpan.FromSeconds(5));
        List<long> runs = [0];
        while (runs.Count < 8)
        {
            runs.Add(ticks.NextPoll(runs[^1], changedAtMs: 0, TimeSpan.FromMinutes(1)));
        }

        Assert.Equal([0, 5, 10, 20, 40, 80, 140, 200], runs.Select(ms => ms / 1_000));
    }

    [Fact]
    public async Task A_change_does_not_shorten_the_interval()
    {
        var ticks = new SharedTicks(TimeSpan.FromDays(1));
        ticks.NotifyChange();

        var wait = ticks.WaitAsync(TimeSpan.FromDays(2), TimeSpan.MaxValue, default);
        await new SharedTicks(TimeSpan.FromMilliseconds(50)).WaitAsync(default);

        Assert.False(wait.IsCompleted);
    }

    [Fact]
    public void Short_timers_tick_together_whenever_they_started()
    {
        var (half, full) = (new SharedTicks(TimeSpan.FromSeconds(0.5)), new SharedTicks(TimeSpan.FromSeconds(1)));

        var tick = full.NextAfter(70_123);

        Assert.InRange(tick, 70_124, 71_123);
        Assert.Equal(tick, full.NextAfter(tick - 777));
        Assert.Equal(tick, half.NextAfter(tick - 1));
        Assert.Equal(tick + 1_000, full.NextAfter(tick));
    }

    [Fact]
    public async Task A_long_timer_waits_its_full_interval_unless_it_is_cancelled()
    {
        var ticks = new SharedTicks(TimeSpan.FromHours(1));

        Assert.Equal(3_670_123, ticks.NextAfter(70_123));
        Assert.False(await ticks.WaitAsync(new CancellationToken(canceled: true)));
    }
}

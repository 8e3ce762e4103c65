using Ecom.OnlineState;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.UnitTests.OnlineState;

/// <summary>Tests when a rebuild yields to live traffic, and how it reports progress.</summary>
public sealed class RebuildTests
{
    private static readonly Generation _building = new()
    {
        Number = 2,
        State = "building",
        Definitions = "1",
        Done = 0,
        CreatedAt = DateTimeOffset.UnixEpoch,
        ChangedAt = DateTimeOffset.UnixEpoch,
        AgeSeconds = 0,
    };

    [Theory]
    [InlineData("------", false, 100, "", 3)]
    [InlineData("LLLLLL", false, 100, "400 400 400 400 400 400", 1)]
    [InlineData("--L--L", false, 100, "400 400", 3)]
    [InlineData("LL", false, 60_000, "5000 5000", 1)]
    [InlineData("LLLLLL", true, 100, "", 3)]
    public async Task After_live_traffic_a_batch_runs_alone_and_is_followed_by_a_pause_unless_urgent(
        string live, bool isUrgent, int milliseconds, string pauses, int concurrency)
    {
        var clock = new PauseClock();
        var throttle = new RebuildThrottle(clock);

        // This was long ago, so it must not count.
        throttle.RecordLiveWork();
        var (read, recorded, max) = (0, 0L, 0L);
        var groups = live.ToAsyncEnumerable().Select(work =>
        {
            clock.Milliseconds += milliseconds;
            max = Math.Max(max, ++read - recorded);
            if (work == 'L')
            {
                throttle.RecordLiveWork();
            }

            return work;
        });

        var done = await throttle.ApplyBatchesAsync(
            groups,
            _ => Task.FromResult(1L),
            (sum, _) => Task.FromResult((recorded = sum) > 0),
            () => isUrgent,
            default);

        Assert.Equal(live.Length, done);
        Assert.Equal(pauses, string.Join(' ', clock.Pauses));
        Assert.Equal(concurrency, max);
    }

    [Theory]
    [InlineData(false, 10, 100L, false)]
    [InlineData(false, 10, null, false)]
    [InlineData(true, 10, 100L, true)]
    [InlineData(false, 101, 100L, true)]
    public void A_rebuild_is_urgent_after_a_loss_and_when_catching_up_with_new_events(
        bool isLost, long done, long? expected, bool isUrgent)
    {
        var active = _building with { State = "active", LostAt = isLost ? DateTimeOffset.UnixEpoch : null };

        Assert.Equal(isUrgent, RebuildThrottle.IsUrgent(active, _building with { Done = done, Expected = expected }));
    }

    [Theory]
    [InlineData(null, "0 records, time left unknown", 0)]
    [InlineData(4_000L, "1,000 of 4,000 records, time left unknown", 0, 0, 1_000)]
    [InlineData(4_000L, "1,000 of 4,000 records, about 60 s left", 500, 1_000)]
    [InlineData(4_000L, "1,000 of 4,000 records, about 5 min left", 900, 1_000)]
    [InlineData(4_000L, "2,000 of 4,000 records, about 40 s left", 998, 999, 1_000, 1_500, 2_000)]
    [InlineData(4_000L, "1,000 of 4,000 records, time left unknown", 500, 1_000, 1_000, 1_000)]
    [InlineData(4_000L, "4,100 records, time left unknown", 3_000, 4_100)]
    public void The_time_left_follows_from_the_recent_rate_however_old_the_rebuild_is(
        long? expected, string expectedText, params int[] doneEveryTenSeconds)
    {
        var estimate = new RebuildEstimate();
        var readings = doneEveryTenSeconds
            .Select((done, at) => _building with { Done = done, Expected = expected, AgeSeconds = 86_400 + (10 * at) })
            .Select(estimate.Add)
            .ToArray();

        var result = RebuildCheck.CreateResult(readings[^1]);

        Assert.Equal(HealthStatus.Degraded, result.Status);
        Assert.Equal($"Building generation 2: {expectedText}.", result.Description);
        Assert.Equal(expectedText.Contains("about", StringComparison.Ordinal), result.Data.ContainsKey("secondsLeft"));
    }

    /// <summary>Records each pause and completes it immediately.</summary>
    private sealed class PauseClock : TimeProvider
    {
        public long Milliseconds { get; set; }

        public List<long> Pauses { get; } = [];

        public override long TimestampFrequency => 1_000;

        public override long GetTimestamp() => Milliseconds;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Pauses.Add((long)dueTime.TotalMilliseconds);
            Milliseconds += Pauses[^1];
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}

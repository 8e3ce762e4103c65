using Ecom.Recommendation.Lists;

namespace Ecom.UnitTests.Recommendation;

public sealed class ListThrottleTests
{
    private static readonly TimeSpan _worked = TimeSpan.FromMilliseconds(100);

    [Theory]
    [InlineData(16, 32, 50)]
    [InlineData(500, 1_000, 50)]
    [InlineData(16, 5_000, 16)]
    [InlineData(16, 1, 500)]
    [InlineData(16, 0, 500)]
    public void A_batch_is_sized_for_a_tenth_of_a_second(int visitors, int milliseconds, int next) =>
        Assert.Equal(next, ListThrottle.NextBatchSize(visitors, TimeSpan.FromMilliseconds(milliseconds)));

    [Theory]
    [InlineData(1, 500)]
    [InlineData(2, 200)]
    [InlineData(4, 50)]
    [InlineData(8, 0)]
    public void While_requests_are_served_lists_use_at_most_a_sixth_of_the_machine(int cores, int milliseconds)
    {
        var throttle = new ListThrottle(cores);

        throttle.Begin();
        throttle.RecordRequest();

        Assert.Equal(milliseconds, throttle.PauseAfter(_worked).TotalMilliseconds, 0.01);
    }

    [Fact]
    public void A_batch_that_delayed_no_request_is_followed_immediately()
    {
        var throttle = new ListThrottle(2);

        throttle.RecordRequest();
        throttle.Begin();

        Assert.Equal(TimeSpan.Zero, throttle.PauseAfter(_worked));
    }

    [Fact]
    public void A_batch_that_hung_is_followed_by_a_one_second_pause()
    {
        var throttle = new ListThrottle(2);

        throttle.RecordRequest();

        Assert.Equal(TimeSpan.FromSeconds(1), throttle.PauseAfter(TimeSpan.FromMinutes(1)));
    }
}

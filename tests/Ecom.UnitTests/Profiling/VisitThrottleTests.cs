using Ecom.Profiling.Profiles;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Profiling;

public sealed class VisitThrottleTests
{
    [Theory]
    [InlineData(10, 2_040)]
    [InlineData(1_000, 6_000)]
    [InlineData(5_000, 10_000)]
    public void The_longer_profiles_take_to_build_the_later_they_are_due_again(int workMs, int dueMs)
    {
        var clock = new FakeTimeProvider();
        var throttle = new VisitThrottle(TimeSpan.FromSeconds(2), clock);
        Assert.True(throttle.TryBegin());
        clock.Advance(TimeSpan.FromMilliseconds(workMs));
        throttle.End();

        clock.Advance(TimeSpan.FromMilliseconds(dueMs - workMs - 1));
        Assert.False(throttle.TryBegin());
        clock.Advance(TimeSpan.FromMilliseconds(1));
        Assert.True(throttle.TryBegin());
    }
}

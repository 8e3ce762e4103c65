using Ecom.Profiling.Jobs;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Profiling;

public sealed class VisitPaceTests
{
    [Theory]
    [InlineData(10, 2_040)]
    [InlineData(1_000, 6_000)]
    [InlineData(5_000, 10_000)]
    public void The_longer_profiles_take_the_later_they_are_due_again(int workMs, int dueMs)
    {
        var clock = new FakeTimeProvider();
        var pace = new VisitPace(TimeSpan.FromSeconds(2), clock);
        Assert.True(pace.TryBegin());
        clock.Advance(TimeSpan.FromMilliseconds(workMs));
        pace.End();

        clock.Advance(TimeSpan.FromMilliseconds(dueMs - workMs - 1));
        Assert.False(pace.TryBegin());
        clock.Advance(TimeSpan.FromMilliseconds(1));
        Assert.True(pace.TryBegin());
    }
}

using Ecom.Hosting.Settings;

namespace Ecom.UnitTests.Hosting;

public sealed class DurationRangeTests
{
    [Fact]
    public void Limits_are_parsed_before_threads_can_share_the_attribute()
    {
        var range = new DurationRangeAttribute("00:00:01", "1.00:00:00");

        Assert.Equal(TimeSpan.FromSeconds(1), range.Minimum);
        Assert.Equal(TimeSpan.FromDays(1), range.Maximum);
    }
}

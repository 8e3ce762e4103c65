using Ecom.ServiceDefaults.Jobs;

namespace Ecom.UnitTests.ServiceDefaults;

public sealed class JobHurryTests
{
    [Theory]
    [InlineData(3_600, null, 3_600)]
    [InlineData(3_600, "4", 4)]
    [InlineData(0.5, "4", 0.5)]
    public void Only_longer_intervals_are_shortened(double interval, string? seconds, double expected) =>
        Assert.Equal(expected, JobHurry.Shorten(TimeSpan.FromSeconds(interval), seconds).TotalSeconds);

    [Theory]
    [InlineData("0")]
    [InlineData("soon")]
    public void A_value_that_is_no_time_is_refused(string seconds) => Assert.Contains(
        JobHurry.Variable,
        Assert.Throws<FormatException>(() => JobHurry.Shorten(TimeSpan.FromHours(1), seconds)).Message,
        StringComparison.Ordinal);
}

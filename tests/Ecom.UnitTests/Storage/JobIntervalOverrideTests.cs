using Ecom.Storage.Jobs;

namespace Ecom.UnitTests.Storage;

public sealed class JobIntervalOverrideTests
{
    [Theory]
    [InlineData(3_600, null, 3_600)]
    [InlineData(3_600, "4", 4)]
    [InlineData(0.5, "4", 0.5)]
    public void Only_longer_intervals_are_shortened(double interval, string? seconds, double expected) =>
        Assert.Equal(expected, JobIntervalOverride.Shorten(TimeSpan.FromSeconds(interval), seconds).TotalSeconds);

    [Theory]
    [InlineData("0")]
    [InlineData("soon")]
    public void A_value_that_is_not_a_duration_is_rejected(string seconds) => Assert.Contains(
        JobIntervalOverride.Variable,
        Assert.Throws<FormatException>(() => JobIntervalOverride.Shorten(TimeSpan.FromHours(1), seconds)).Message,
        StringComparison.Ordinal);
}

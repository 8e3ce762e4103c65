extern alias cli;

using Marker = cli::Ecom.RedisMarker;

namespace Ecom.UnitTests.Hosting;

public sealed class RedisMarkerTests
{
    [Theory]
    [InlineData("9f", null, null)]
    [InlineData("9f a1 -", "a1", "-")]
    [InlineData("9f a1 b2", "a1", "b2")]
    public void Released_values_are_parsed_and_formatted_unchanged(string text, string? original, string? current)
    {
        var marker = new Marker("9f", original, current);

        Assert.Equal(marker, Marker.Parse(text));
        Assert.Equal(text, marker.ToString());
    }

    [Theory]
    [InlineData("9f", "9f b2 -")]
    [InlineData("9f a1 b2", "9f a1 -")]
    [InlineData("9f a1 c3", "9f b2 -")]
    [InlineData("9f a1 -", "9f b2 -")]
    public void Closing_keeps_the_original_run_only_if_this_process_continued_it(string before, string after) =>
        Assert.Equal(after, Marker.Parse(before).Close("b2").ToString());

    [Theory]
    [InlineData("9f a1 -", "9f a1 b2")]
    [InlineData("9f a1 c3", "9f a1 c3")]
    [InlineData("9f", "9f")]
    public void Only_a_closed_marker_is_opened(string before, string after) =>
        Assert.Equal(after, Marker.Parse(before).Open("b2").ToString());
}

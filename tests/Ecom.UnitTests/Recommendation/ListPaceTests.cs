using Ecom.Recommendation.Jobs;

namespace Ecom.UnitTests.Recommendation;

public sealed class ListPaceTests
{
    private static readonly TimeSpan _worked = TimeSpan.FromMilliseconds(100);

    [Theory]
    [InlineData(16, 32, 50)]
    [InlineData(500, 1_000, 50)]
    [InlineData(16, 5_000, 16)]
    [InlineData(16, 1, 500)]
    [InlineData(16, 0, 500)]
    public void A_batch_is_sized_for_a_tenth_of_a_second(int visitors, int milliseconds, int next) =>
        Assert.Equal(next, ListPace.SizeAfter(visitors, TimeSpan.FromMilliseconds(milliseconds)));

    [Theory]
    [InlineData(1, 500)]
    [InlineData(2, 200)]
    [InlineData(4, 50)]
    [InlineData(8, 0)]
    public void While_visitors_are_answered_lists_take_a_sixth_of_the_machine_at_most(int cores, int milliseconds)
    {
        var pace = new ListPace(cores);

        pace.Begin();
        pace.NoteAnswer();

        Assert.Equal(milliseconds, pace.PauseAfter(_worked).TotalMilliseconds, 0.01);
    }

    [Fact]
    public void A_batch_that_held_up_nobody_is_followed_at_once()
    {
        var pace = new ListPace(2);

        pace.NoteAnswer();
        pace.Begin();

        Assert.Equal(TimeSpan.Zero, pace.PauseAfter(_worked));
    }

    [Fact]
    public void A_batch_that_hung_is_followed_by_a_second_s_pause()
    {
        var pace = new ListPace(2);

        pace.NoteAnswer();

        Assert.Equal(TimeSpan.FromSeconds(1), pace.PauseAfter(TimeSpan.FromMinutes(1)));
    }
}

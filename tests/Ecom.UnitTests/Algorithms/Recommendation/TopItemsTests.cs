using Ecom.Algorithms.Recommendation;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class TopItemsTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    [InlineData(500)]
    public void The_best_are_those_of_a_full_sort(int count)
    {
        var random = new Random(count);

        // Few values, so that many are equal.
        var scores = Enumerable.Range(0, 333).Select(_ => random.Next(-5, 40) / 8f).ToArray();
        int[] exclude = [.. Enumerable.Range(0, 60).Select(_ => random.Next(333))];

        var best = TopItems.Select(scores, count, exclude);

        var sorted = scores.Select((score, item) => new ScoredItem(item, score))
            .Where(one => one.Score > 0 && !exclude.Contains(one.Item))
            .OrderByDescending(one => one.Score).ThenBy(one => one.Item).Take(count);
        Assert.Equal(sorted, best);
    }

    [Theory]
    [InlineData(40, 1)]
    [InlineData(1_000_000, 1)]
    [InlineData(1_000_000, 50)]
    public void A_large_selection_from_a_very_large_list_matches_a_full_sort(int values, int onePositiveIn)
    {
        var random = new Random(values);
        var scores = Enumerable.Range(0, 10_000)
            .Select(item => (item % onePositiveIn == 0 ? 1 : -1) * random.Next(values) / 8f).ToArray();
        (scores[1], scores[2], scores[3]) = (float.NaN, float.PositiveInfinity, float.Epsilon);
        var sorted = scores.Select((score, item) => new ScoredItem(item, score))
            .Where(one => one.Score > 0).OrderByDescending(one => one.Score).ThenBy(one => one.Item).ToArray();
        int[] exclude = [.. sorted[1..].Take(sorted.Length / 10).Select(one => one.Item)];

        var best = TopItems.Select(scores, 300, exclude);

        Assert.Equal(sorted.ExceptBy(exclude, one => one.Item).Take(300), best);
    }

    [Fact]
    public void NaN_and_scores_at_the_floor_are_never_selected()
    {
        float[] scores = [float.NaN, 0, 1, .. Enumerable.Repeat(float.NaN, 20), 2, float.NegativeInfinity];

        var best = TopItems.Select(scores, 10, exclude: []);

        Assert.Equal([new ScoredItem(23, 2), new ScoredItem(2, 1)], best);
    }

    [Fact]
    public void Items_that_do_not_exist_may_be_excluded() =>
        Assert.Single(TopItems.Select([1f, 2f], 5, exclude: [-1, 1, 77]));

    [Fact]
    public void A_count_of_zero_selects_nothing() => Assert.Empty(TopItems.Select([1f], 0, exclude: []));
}

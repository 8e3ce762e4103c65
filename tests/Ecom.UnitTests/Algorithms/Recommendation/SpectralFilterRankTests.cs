using Ecom.Algorithms.Recommendation;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class SpectralFilterRankTests
{
    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    public void Rank_deficient_data_gives_finite_scores_and_finds_the_taste(int taken)
    {
        // A window that rotates over the ten items of each taste, so some singular values are zero.
        var data = SampleShops.From(20, [.. Enumerable.Range(0, 40).Select(user => Enumerable.Range(0, taken)
            .Select(at => (user % 2 * 10) + ((user + at) % 10)).ToArray())]);

        foreach (var rank in new[] { 6, 256 })
        {
            var model = SpectralFilter.Fit(data, SampleShops.Ids(20), new SpectralFilterOptions { Rank = rank });
            var scores = new float[20];
            model.Score(SampleShops.History(0, 1, 2), scores);

            Assert.All(scores, score => Assert.True(float.IsFinite(score)));
            Assert.True(scores[1] > 0);
            Assert.All(scores[10..], score => Assert.InRange(Math.Abs(score), 0, 1e-3));
        }
    }
}

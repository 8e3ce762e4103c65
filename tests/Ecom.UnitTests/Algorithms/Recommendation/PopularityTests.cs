using Ecom.Algorithms.Recommendation;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class PopularityTests
{
    [Fact]
    public void Items_rank_by_their_total_weight_and_ties_by_index()
    {
        var model = Popularity.Fit(SampleShops.From(4, [2, 1], [2, 0], [2]), SampleShops.Ids(4));

        Assert.Equal(
            [new RecommendedItem(2, 3, -1), new RecommendedItem(0, 1, -1), new RecommendedItem(1, 1, -1)],
            model.Recommend(SampleShops.History(), 10, []));
    }

    [Fact]
    public void Too_few_ids_are_rejected() =>
        Assert.Throws<ArgumentException>(() => Popularity.Fit(SampleShops.From(2, [1]), SampleShops.Ids(1)));
}

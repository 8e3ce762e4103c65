using Ecom.Algorithms.Recommendation;

namespace Ecom.UnitTests.Algorithms.Recommendation;

public sealed class SmallCatalogueTests
{
    [Fact]
    public void Customers_who_bought_everything_are_ignored_and_do_not_stop_the_fit()
    {
        var bought = SampleShops.From(4, [0, 1, 2, 3], [0, 1, 2, 3], [0, 1, 2, 3], [0, 1]);
        var scores = new float[4];

        ItemNeighbours.Fit(bought, SampleShops.Ids(4), new ItemNeighboursOptions()).Similar(0, scores);

        Assert.Equal([0, 1, 0, 0], scores.Select(score => Math.Round(score, 5)));
    }
}

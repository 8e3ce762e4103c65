using Ecom.Algorithms.Trees;

namespace Ecom.UnitTests.Algorithms.Classification;

[Trait("Category", "Slow")]
public sealed class FastTreeBoostingTests
{
    private static readonly float[] _rows =
        [.. Enumerable.Range(0, 3_000).Select(row => row < 1_000 ? float.NaN : row / 1_000)];

    [Fact]
    public void A_classifier_gives_the_log_odds_also_for_missing_values()
    {
        int[] oneIn = [2, 50, 10];
        var table = new TrainingTable(_rows, 1, row => row % oneIn[row / 1_000] == 0 ? 1 : 0, _rows.Length);

        var model = FastTreeBoosting.FitClassifier(table, new(), default);

        Assert.Equal(0, model.Margin([float.NaN]), tolerance: 0.01);
        Assert.Equal(Math.Log(1 / 49.0), model.Margin([1]), tolerance: 0.01);
        Assert.Equal(Math.Log(1 / 9.0), model.Margin([2]), tolerance: 0.01);
    }

    [Fact]
    public void A_regression_gives_the_weighted_means()
    {
        // Every second row has 4 more and three times the weight, which adds 3 to each mean.
        float[] weights = [.. _rows.Select((_, row) => row % 2 == 0 ? 1f : 3f)];
        var table = new TrainingTable(_rows, 1, row => 1_000 + (row / 1_000) + (row % 2 * 4), _rows.Length, weights);

        var model = FastTreeBoosting.FitRegression(table, new() { Trees = 60 }, default);

        Assert.Equal(1_003, model.Margin([float.NaN]), tolerance: 0.01);
        Assert.Equal(1_005, model.Margin([2]), tolerance: 0.01);
    }

    [Fact]
    public void Too_few_rows_for_a_split_give_the_mean()
    {
        var table = new TrainingTable(_rows.AsMemory(1_960, 80), 1, row => row % 4 == 0 ? 1 : 0, 80);
        var options = new GradientBoostingOptions { MinLeafRows = 100 };

        Assert.Equal(0.25, FastTreeBoosting.FitRegression(table, options, default).Margin([1]), 6);
    }
}

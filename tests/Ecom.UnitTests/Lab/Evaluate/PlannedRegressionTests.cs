using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>Uses a series that responds to a promotion three times as strongly as others.</summary>
public sealed class PlannedRegressionTests
{
    private static readonly double[] _promoted = [1];
    private static readonly double[] _usual = [0];

    [Fact]
    public void It_begins_with_the_effect_on_all_series_and_learns_its_own()
    {
        var regression = new PlannedRegression([0.5], [1]);
        regression.Observe(_usual, 4);
        var first = regression.Predict(_promoted).Value;

        Observe(regression, periods: 60);

        Assert.Equal(4.5, first, 1e-9);
        Assert.Equal(5.5, regression.Predict(_promoted).Value, 0.05);
        Assert.Equal(4, regression.Predict(_usual).Value, 0.05);
    }

    [Fact]
    public void One_outlier_changes_little_and_many_change_the_level()
    {
        var regression = new PlannedRegression([0.5], [1]);
        Observe(regression, periods: 60);

        regression.Observe(_usual, 9);
        var after = regression.Predict(_usual).Value;
        for (var period = 0; period < 60; period++)
        {
            regression.Observe(_usual, 9);
        }

        Assert.Equal(4, after, 0.2);
        Assert.Equal(9, regression.Predict(_usual).Value, 0.5);
    }

    [Fact]
    public void Uncertainty_grows_with_the_horizon()
    {
        var regression = new PlannedRegression([0.5], [1]);
        Observe(regression, periods: 20);

        Assert.True(regression.Predict(_usual, ahead: 10).Variance > 1.05 * regression.Predict(_usual).Variance);
        Assert.True(regression.Predict(_promoted).Variance > regression.Predict(_usual).Variance);
    }

    private static void Observe(PlannedRegression regression, int periods)
    {
        for (var period = 0; period < periods; period++)
        {
            var isPromoted = period % 4 == 3;
            var chance = period % 8 < 4 ? 0.1 : -0.1;
            regression.Observe(isPromoted ? _promoted : _usual, (isPromoted ? 5.5 : 4) + chance);
        }
    }
}

using Ecom.Algorithms.Classification;

namespace Ecom.UnitTests.Algorithms.Classification;

public sealed class CalibrationTests
{
    [Fact]
    public void The_curve_that_generated_the_labels_is_recovered()
    {
        var random = new Random(11);
        var margins = Enumerable.Range(0, 40_000).Select(_ => (random.NextDouble() * 8) - 4).ToArray();
        var truth = new PlattCalibration(0.6, -0.5);
        var labels = Array.ConvertAll(margins, margin => random.NextDouble() < truth.Probability(margin));

        var found = PlattCalibration.Fit(margins, labels);

        Assert.Equal(0.6, found.Slope, 0.03);
        Assert.Equal(-0.5, found.Intercept, 0.05);
        var probabilities = Array.ConvertAll(margins, found.Probability);
        Assert.InRange(BinaryMetrics.CalibrationError(margins, probabilities, labels, 1, 10), 0, 0.015);
    }

    [Fact]
    public void Separable_classes_do_not_give_extreme_probabilities()
    {
        // 160 negatives below zero and 40 positives from zero on. Computed independently by Newton's method on Platt's
        // targets.
        var margins = Enumerable.Range(0, 200).Select(at => (at - 160) * 0.05).ToArray();
        var found = PlattCalibration.Fit(margins, Array.ConvertAll(margins, margin => margin >= 0));

        Assert.Equal(2.562, found.Slope, 0.001);
        Assert.Equal(0.228, found.Probability(-0.5), 0.001);
        Assert.Equal(0.697, found.Probability(0.3), 0.001);
    }

    [Fact]
    public void A_curve_that_would_reverse_the_order_is_not_used() =>
        Assert.Equal(
            PlattCalibration.None, PlattCalibration.Fit([1, 2, 3, 4, 5, 6], [true, true, false, true, false, false]));
}

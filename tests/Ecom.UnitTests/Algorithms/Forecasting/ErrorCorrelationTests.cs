using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Tests the width of the interval of a total.</summary>
public sealed class ErrorCorrelationTests
{
    [Fact]
    public void Only_correlated_errors_widen_a_total()
    {
        Assert.Equal(1, Create([3, -1, 2], [6, -2, 4]).Fit()!.Value, 1e-12);
        Assert.Equal(0, Create([1, -1, 1, -1], [1, 1, -1, -1]).Fit()!.Value, 1e-12);
        Assert.Equal(0, Create([1, -1], [-1, 1]).Fit());
        Assert.Null(Create([3, -1, 2]).Fit());

        // Deviations of 3 and 4 combine to 5 if independent, and to 7 if fully correlated.
        Assert.Equal(5, ErrorCorrelation.ComputeDeviation(7, 25, 0));
        Assert.Equal(7, ErrorCorrelation.ComputeDeviation(7, 25, 1));
    }

    [Fact]
    public void The_predicted_deviation_of_a_total_matches_its_actual_error()
    {
        double[][] errors = [[5, -2, 1, 0], [1, -4, 2, 2], [0, -1, -1, 3]];
        var together = errors[0].Select((_, origin) => errors.Sum(product => product[origin])).ToArray();
        double[] squares = [.. errors.Select(product => product.Average(error => error * error))];

        Assert.Equal(
            Math.Sqrt(together.Average(error => error * error)),
            ErrorCorrelation.ComputeDeviation(squares.Sum(Math.Sqrt), squares.Sum(), Create(errors).Fit()!.Value),
            1e-9);
    }

    [Fact]
    public void A_total_keeps_a_minimum_uncertainty_however_certain_its_products_are()
    {
        var total = ErrorCorrelation.ComputeTotal(10_000, sum: 100, squares: 100, correlation: 0);

        Assert.InRange(total.High80, 12_000, 12_600);
        Assert.InRange(total.Low95, 4_500, 5_500);
        Assert.True(ErrorCorrelation.ComputeTotal(10_000, 9_000, 100, null).High80 > 20_000);
    }

    private static ErrorCorrelation Create(params double[][] errors)
    {
        var learning = new ErrorCorrelation();
        foreach (var product in errors)
        {
            learning.Add("shop", product);
        }

        return learning;
    }
}

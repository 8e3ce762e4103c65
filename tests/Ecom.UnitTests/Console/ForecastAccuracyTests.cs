using Ecom.Api.Forecasting;
using Ecom.Console.Stock;

namespace Ecom.UnitTests.Console;

public sealed class ForecastAccuracyTests
{
    // The shop sold 100 units. The mean expected as many, with an error of 140 %.
    [Theory]
    [InlineData(1.2, 95, "better than")]
    [InlineData(1.27, 84, "about as good as")]
    [InlineData(1.6, 100, "worse than")]
    [InlineData(1, 0, "worse than")]
    public void The_verdict_weighs_the_error_and_the_total(double error, double expected, string verdict)
    {
        var day = new Accuracy
        {
            Group = "2026-11-20",
            Forecasts = 300,
            Sold = 100,
            Expected = expected,
            Wape = error,
            PlainMeanExpected = 100,
            PlainMeanWape = 1.4,
        };

        Assert.Equal(verdict, ForecastAccuracy.Judge([day]).Verdict);
    }
}

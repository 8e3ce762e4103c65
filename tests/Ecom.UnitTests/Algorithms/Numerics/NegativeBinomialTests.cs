using Ecom.Algorithms.Numerics;

namespace Ecom.UnitTests.Algorithms.Numerics;

public sealed class NegativeBinomialTests
{
    // As R's qnbinom(p, size, prob) gives them.
    [Theory]
    [InlineData(10, 20, 0.95, 18)]
    [InlineData(10, 20, 0.5, 9)]
    [InlineData(2, 8, 0.95, 8)]
    [InlineData(0, 3, 0.95, 0)]
    public void Quantiles_are_the_published_ones(double mean, double variance, double p, double expected) =>
        Assert.Equal(expected, NegativeBinomial.Quantile(mean, variance, p));

    [Theory]
    [InlineData(24, 0, 24)]
    [InlineData(24, 9, 24 + (3 * 1.6448536269514722))]
    [InlineData(10_000, 40_000, 10_000 + (200 * 1.6448536269514722))]
    public void Low_variance_or_a_large_mean_is_treated_as_normal(double mean, double variance, double expected) =>
        Assert.Equal(expected, NegativeBinomial.Quantile(mean, variance, 0.95), 9);
}

using MathNet.Numerics.Distributions;

namespace Ecom.Algorithms.Numerics;

/// <summary>The standard normal distribution.</summary>
public static class NormalDistribution
{
    /// <summary>Returns the density φ(x).</summary>
    public static double Density(double x) => Normal.PDF(0, 1, x);

    /// <summary>Returns Φ(x), the probability of a value of at most x.</summary>
    public static double Cumulative(double x) => Normal.CDF(0, 1, x);

    /// <summary>Returns the x with Φ(x) = p.</summary>
    /// <param name="p">A probability above 0 and below 1.</param>
    public static double Quantile(double p)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(p, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(p, 1);
        return Normal.InvCDF(0, 1, p);
    }

    /// <summary>Returns E[max(0, Z − x)], the expected shortage beyond x standard deviations.</summary>
    public static double Loss(double x) => Density(x) - (x * (1 - Cumulative(x)));
}

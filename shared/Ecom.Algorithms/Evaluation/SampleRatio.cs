using MathNet.Numerics;

namespace Ecom.Algorithms.Evaluation;

/// <summary>Detects a sample ratio mismatch between an experiment's arms.</summary>
/// <remarks>
/// Source: Pearson's chi-square test; its use on sample ratios: Fabijan et al., "Diagnosing sample ratio mismatch in
/// online controlled experiments", KDD 2019. A mismatch indicates an assignment or logging error, so the arms are not
/// comparable. O(arms), deterministic.
/// </remarks>
public static class SampleRatio
{
    /// <summary>
    /// Returns the probability of counts at least this far from the configured shares under correct assignment.
    /// </summary>
    /// <param name="counts">Units of each arm.</param>
    /// <param name="weights">The configured share of each arm, above 0. They need not add up to 1.</param>
    /// <returns>1 with fewer than two arms or without units.</returns>
    /// <exception cref="ArgumentException">Lengths differ or a weight is not above 0.</exception>
    public static double PValue(ReadOnlySpan<long> counts, ReadOnlySpan<double> weights)
    {
        if (counts.Length != weights.Length)
        {
            throw new ArgumentException("Counts and weights must have the same length.", nameof(weights));
        }

        var total = 0L;
        var weight = 0.0;
        for (var arm = 0; arm < counts.Length; arm++)
        {
            if (!(weights[arm] > 0))
            {
                throw new ArgumentException("Every weight must be above 0.", nameof(weights));
            }

            total += counts[arm];
            weight += weights[arm];
        }

        if (counts.Length < 2 || total == 0)
        {
            return 1;
        }

        var statistic = 0.0;
        for (var arm = 0; arm < counts.Length; arm++)
        {
            var expected = total * weights[arm] / weight;
            statistic += (counts[arm] - expected) * (counts[arm] - expected) / expected;
        }

        // The upper tail of the chi-square distribution. Unlike 1 - CDF, this keeps very small probabilities.
        return SpecialFunctions.GammaUpperRegularized((counts.Length - 1) / 2.0, statistic / 2);
    }
}

using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Ecom.Analytics.Changes;

/// <summary>How much a score varies when nothing has happened, as a scaled t distribution.</summary>
/// <param name="Variance">The overdispersion, which is 1 if visits and orders are independent.</param>
/// <param name="Freedom">The degrees of freedom, which grow with the history.</param>
internal readonly record struct Noise(double Variance, int Freedom)
{
    // The variance of similar slices counts as this many observations.
    private const int PriorWeight = 6;

    // The median of a squared standard normal variable.
    private const double MedianSquare = 0.455;

    /// <summary>Estimates noise from earlier scores and, if it is known, the variance of similar slices.</summary>
    public static Noise Estimate(IReadOnlyCollection<double> scores, double? prior = null)
    {
        // Scores are capped at three standard deviations, so that a past incident does not hide the next one.
        var cap = 9 * Math.Max(1, scores.Select(score => score * score).DefaultIfEmpty().Median() / MedianSquare);
        var sum = scores.Sum(score => Math.Min(cap, score * score)) + (PriorWeight * prior ?? 0);
        var freedom = Math.Max(1, scores.Count + (prior is null ? 0 : PriorWeight));
        return new(Math.Max(1, sum / freedom), freedom);
    }

    /// <summary>Returns the probability of a score that is at least this far from zero in either direction.</summary>
    public double GetChance(double score) => 2 * StudentT.CDF(0, Math.Sqrt(Variance), Freedom, -Math.Abs(score));

    /// <summary>Returns the score that is exceeded in either direction with the given probability.</summary>
    public double GetLimit(double chance) => Math.Sqrt(Variance) * StudentT.InvCDF(0, 1, Freedom, 1 - (chance / 2));
}

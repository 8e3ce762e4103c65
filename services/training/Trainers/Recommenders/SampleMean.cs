using Ecom.Algorithms.Evaluation;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>Student's 95 % intervals for scores from 0 to 1, one for each visitor.</summary>
/// <remarks>A percentile bootstrap would be too narrow for a small shop's samples.</remarks>
internal static class SampleMean
{
    private const double UpperQuantile = 0.975;

    public static ConfidenceInterval Estimate(double[] values)
    {
        var (mean, deviation) = ArrayStatistics.MeanStandardDeviation(values);
        var margin = values.Length < 2
            ? 1
            : StudentT.InvCDF(0, 1, values.Length - 1, UpperQuantile) * deviation / Math.Sqrt(values.Length);
        return new ConfidenceInterval(mean, mean - margin, mean + margin);
    }

    /// <summary>Estimates the difference between two models that were measured on the same visitors.</summary>
    public static ConfidenceInterval EstimateGain(double[] own, double[] other) =>
        Estimate([.. own.Zip(other, (first, second) => first - second)]);
}

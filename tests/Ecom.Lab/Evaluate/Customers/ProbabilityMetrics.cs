using Ecom.Algorithms.Classification;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Computes quality metrics of predicted probabilities, under the benchmarks' metric names.</summary>
internal static class ProbabilityMetrics
{
    private const int Bins = 10;

    public static Dictionary<string, double> Compute(double[] probabilities, bool[] labels) => new()
    {
        ["auc"] = BinaryMetrics.Auc(probabilities, labels),
        ["ap"] = BinaryMetrics.AveragePrecision(probabilities, labels),
        ["log-loss"] = BinaryMetrics.LogLoss(probabilities, labels),
        ["brier"] = BinaryMetrics.Brier(probabilities, labels),
        ["ece"] = CalibrationError(probabilities, labels),
    };

    // The expected calibration error over ten equal-width bins, weighted by their row counts.
    private static double CalibrationError(double[] probabilities, bool[] labels)
    {
        var errors = new double[Bins];
        for (var at = 0; at < labels.Length; at++)
        {
            errors[Math.Min(Bins - 1, (int)(Bins * probabilities[at]))] += probabilities[at] - (labels[at] ? 1 : 0);
        }

        return errors.Sum(Math.Abs) / labels.Length;
    }
}

using Ecom.Algorithms.Classification;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>How good probabilities are, by the keys of the benchmarks.</summary>
internal static class ProbabilityMetrics
{
    private const int Bins = 10;

    public static Dictionary<string, double> Of(double[] probabilities, bool[] labels) => new()
    {
        ["auc"] = BinaryMetrics.Auc(probabilities, labels),
        ["ap"] = BinaryMetrics.AveragePrecision(probabilities, labels),
        ["log-loss"] = BinaryMetrics.LogLoss(probabilities, labels),
        ["brier"] = BinaryMetrics.Brier(probabilities, labels),
        ["ece"] = CalibrationError(probabilities, labels),
    };

    // Over ten bins as wide as each other, each counted by its rows: the expected calibration error.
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

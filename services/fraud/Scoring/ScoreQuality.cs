using Ecom.Algorithms.Classification;
using Ecom.Contracts.Models;

namespace Ecom.Fraud.Scoring;

/// <summary>Measures the quality of each model version's scores against the payments' labels.</summary>
internal static class ScoreQuality
{
    private const int Bins = 10;

    /// <summary>Measures the versions that scored both fraudulent and genuine payments in a window.</summary>
    public static ModelOutcomesMeasured[] Compute(
        IEnumerable<ScoredLabel> rows, DateTimeOffset from, DateTimeOffset to) =>
        rows.GroupBy(scored => scored.Version)
            .Select(version => Measure(version.Key, [.. version], from, to))
            .OfType<ModelOutcomesMeasured>()
            .ToArray();

    private static ModelOutcomesMeasured? Measure(
        int version, ScoredLabel[] payments, DateTimeOffset from, DateTimeOffset to)
    {
        var scores = Array.ConvertAll(payments, payment => payment.Score);
        var labels = Array.ConvertAll(payments, payment => payment.Fraud);
        return labels.Distinct().Count() < 2 ? null : new ModelOutcomesMeasured
        {
            Model = CurrentModels.Name,
            Version = version,
            Metrics = new Dictionary<string, double>
            {
                ["ap"] = BinaryMetrics.AveragePrecision(scores, labels),
                ["auc"] = BinaryMetrics.Auc(scores, labels),
                ["brier"] = BinaryMetrics.Brier(scores, labels),
                ["logLoss"] = BinaryMetrics.LogLoss(scores, labels),
                ["ece"] = BinaryMetrics.CalibrationError(scores, scores, labels, 1, Bins),
                ["frauds"] = labels.Count(label => label),
            },
            SampleSize = labels.Length,
            From = from,
            To = to,
        };
    }
}

/// <summary>A model version's score for a payment, with the payment's label.</summary>
internal sealed record ScoredLabel(int Version, double Score, bool Fraud);

using Ecom.Algorithms.Classification;
using Ecom.Contracts.Models;

namespace Ecom.Fraud.Scoring;

/// <summary>Measures the quality of each model version's scores against the payments' labels.</summary>
internal static class ScoreQuality
{
    private const int Bins = 10;

    /// <summary>Measures the versions that scored both fraudulent and genuine payments in a window.</summary>
    public static ModelOutcomesMeasured[] Compute(IEnumerable<LabelledScoreRow> rows, DateTimeOffset from, DateTimeOffset to) =>
        rows.SelectMany(GetScores)
            .GroupBy(scored => scored.Version)
            .Select(version => Measure(version.Key, [.. version], from, to))
            .OfType<ModelOutcomesMeasured>()
            .ToArray();

    private static IEnumerable<ScoredLabel> GetScores(LabelledScoreRow row)
    {
        if (row.ModelVersion is { } version)
        {
            yield return new ScoredLabel(version, row.ModelScore!.Value, row.Fraud);
        }

        if (row.ChallengerVersion is { } challenger)
        {
            yield return new ScoredLabel(challenger, row.ChallengerScore!.Value, row.Fraud);
        }
    }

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

    private readonly record struct ScoredLabel(int Version, double Score, bool Fraud);
}

/// <summary>The champion's and challenger's scores for a payment, with its label.</summary>
internal sealed record LabelledScoreRow
{
    public required int? ModelVersion { get; init; }

    public required double? ModelScore { get; init; }

    public required int? ChallengerVersion { get; init; }

    public required double? ChallengerScore { get; init; }

    public required bool Fraud { get; init; }
}

namespace Ecom.Algorithms.Classification;

/// <summary>Discrimination and calibration metrics for binary classifiers.</summary>
/// <remarks>Cost n log n for the ranks. Deterministic; scores that are equal count as one threshold.</remarks>
public static class BinaryMetrics
{
    /// <summary>Area under the ROC curve; equal scores count half. NaN if a class is missing.</summary>
    /// <param name="scores">Any finite scores, higher is more positive.</param>
    /// <param name="labels">Whether each row is positive, one per score.</param>
    public static double Auc(ReadOnlySpan<double> scores, ReadOnlySpan<bool> labels)
    {
        var order = ScoreOrder.Descending(scores, labels);
        double wins = 0;
        long positives = 0, negatives = 0;
        for (var begin = 0; begin < order.Length;)
        {
            var end = ScoreOrder.EndOfEqual(scores, order, begin);
            var hits = ScoreOrder.Positives(labels, order, begin, end);
            var misses = end - begin - hits;
            wins += misses * (positives + (hits / 2.0));
            positives += hits;
            negatives += misses;
            begin = end;
        }

        return wins / ((double)positives * negatives);
    }

    /// <summary>Average precision: precision at each threshold, weighted by the recall it adds.</summary>
    /// <param name="scores">Any finite scores, higher is more positive.</param>
    /// <param name="labels">Whether each row is positive, one per score.</param>
    /// <returns>NaN if nothing is positive.</returns>
    public static double AveragePrecision(ReadOnlySpan<double> scores, ReadOnlySpan<bool> labels)
    {
        var order = ScoreOrder.Descending(scores, labels);
        double sum = 0;
        long positives = 0;
        for (var begin = 0; begin < order.Length;)
        {
            var end = ScoreOrder.EndOfEqual(scores, order, begin);
            var hits = ScoreOrder.Positives(labels, order, begin, end);
            positives += hits;
            sum += hits * (positives / (double)end);
            begin = end;
        }

        return sum / positives;
    }

    /// <summary>Mean negative log-likelihood of probabilities, which are kept 1e-15 away from 0 and 1.</summary>
    public static double LogLoss(ReadOnlySpan<double> probabilities, ReadOnlySpan<bool> labels)
    {
        CheckLengths(probabilities, labels);
        double sum = 0;
        for (var at = 0; at < labels.Length; at++)
        {
            var p = Math.Clamp(probabilities[at], 1e-15, 1 - 1e-15);
            sum -= Math.Log(labels[at] ? p : 1 - p);
        }

        return sum / labels.Length;
    }

    /// <summary>Mean squared error of probabilities.</summary>
    public static double Brier(ReadOnlySpan<double> probabilities, ReadOnlySpan<bool> labels)
    {
        CheckLengths(probabilities, labels);
        double sum = 0;
        for (var at = 0; at < labels.Length; at++)
        {
            var error = probabilities[at] - (labels[at] ? 1 : 0);
            sum += error * error;
        }

        return sum / labels.Length;
    }

    /// <summary>Mean |predicted − observed| over bins of equal mass of the highest scores.</summary>
    /// <param name="scores">The scores that rank the rows. Ties keep their order.</param>
    /// <param name="probabilities">The predicted probabilities.</param>
    /// <param name="labels">The observed labels.</param>
    /// <param name="share">
    /// The fraction of top rows to evaluate, in (0, 1]; 1 gives the expected calibration error.
    /// </param>
    /// <param name="bins">Number of bins, at least 1.</param>
    public static double CalibrationError(
        ReadOnlySpan<double> scores,
        ReadOnlySpan<double> probabilities,
        ReadOnlySpan<bool> labels,
        double share,
        int bins)
    {
        CheckLengths(probabilities, labels);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(share);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(share, 1);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(bins);
        var order = ScoreOrder.Descending(scores, labels);
        var evaluated = (int)Math.Round(share * order.Length);
        double sum = 0;
        for (var bin = 0; bin < bins; bin++)
        {
            var (begin, end) = ((int)((long)evaluated * bin / bins), (int)((long)evaluated * (bin + 1) / bins));
            double predicted = 0;
            for (var at = begin; at < end; at++)
            {
                predicted += probabilities[order[at]];
            }

            sum += Math.Abs(predicted - ScoreOrder.Positives(labels, order, begin, end)) / Math.Max(1, end - begin);
        }

        return sum / bins;
    }

    private static void CheckLengths(ReadOnlySpan<double> scores, ReadOnlySpan<bool> labels) =>
        ArgumentOutOfRangeException.ThrowIfNotEqual(scores.Length, labels.Length);
}

using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Evaluation;

namespace Ecom.Algorithms.Fraud;

/// <summary>Evaluates fraud scores against labelled payments.</summary>
/// <param name="days">Day of each payment.</param>
/// <param name="cards">Card of each payment.</param>
/// <param name="labels">Whether each is fraud.</param>
public sealed class FraudEvaluator(int[] days, int[] cards, bool[] labels)
{
    /// <summary>Key of average precision.</summary>
    public const string AveragePrecision = "ap";

    /// <summary>Key of the mean |predicted − observed| over ten bins of the highest 2 % of scores.</summary>
    public const string TopError = "top2%error";

    private const int CardsPerDay = 100;
    private const int Resamples = 400;
    private const int Bins = 10;
    private const double TopShare = 0.02;

    /// <summary>How well scores rank: <c>auc</c>, <c>ap</c>, <c>cp@100</c>.</summary>
    public Dictionary<string, double> Ranking(double[] scores) => new()
    {
        ["auc"] = BinaryMetrics.Auc(scores, labels),
        [AveragePrecision] = BinaryMetrics.AveragePrecision(scores, labels),
        ["cp@100"] = CardPrecision.At(days, cards, scores, labels, CardsPerDay),
    };

    /// <summary>Returns the gain in average precision over other scores, with its 95% interval.</summary>
    /// <remarks>The bootstrap resamples cards, because a card's payments are correlated.</remarks>
    /// <param name="scores">The scores.</param>
    /// <param name="others">Those that they are compared with.</param>
    /// <param name="seed">Seed of the resampling.</param>
    public ConfidenceInterval Gain(double[] scores, double[] others, int seed)
    {
        var (own, theirs) = (ScoreOrder.Descending(scores, labels), ScoreOrder.Descending(others, labels));
        var (random, drawn) = (new Random(seed), new int[cards.Length == 0 ? 0 : cards.Max() + 1]);
        int[] known = [.. cards.Distinct()];
        var gains = new double[Resamples];
        for (var resample = 0; resample < gains.Length; resample++)
        {
            Array.Clear(drawn);
            for (var draw = 0; draw < known.Length; draw++)
            {
                drawn[known[random.Next(known.Length)]]++;
            }

            gains[resample] = WeightedPrecision(own, drawn) - WeightedPrecision(theirs, drawn);
        }

        Array.Sort(gains);
        return new ConfidenceInterval(
            BinaryMetrics.AveragePrecision(scores, labels) - BinaryMetrics.AveragePrecision(others, labels),
            gains[(int)(0.025 * Resamples)],
            gains[(int)(0.975 * Resamples)]);
    }

    /// <summary>
    /// Returns the ranking metrics and the calibration metrics <c>logLoss</c>, <c>brier</c>, <c>ece</c> (ten bins over
    /// all rows) and <c>top2%error</c>.
    /// </summary>
    /// <param name="probabilities">The probabilities.</param>
    /// <param name="ranking">What ranks the payments for <c>top2%error</c>; null for the probabilities.</param>
    public Dictionary<string, double> Probabilities(double[] probabilities, double[]? ranking = null) =>
        new(Ranking(probabilities))
        {
            ["logLoss"] = BinaryMetrics.LogLoss(probabilities, labels),
            ["brier"] = BinaryMetrics.Brier(probabilities, labels),
            ["ece"] = BinaryMetrics.CalibrationError(probabilities, probabilities, labels, 1, Bins),
            [TopError] = BinaryMetrics.CalibrationError(
                ranking ?? probabilities, probabilities, labels, TopShare, Bins),
        };

    // Average precision where each card counts as often as it was drawn.
    private double WeightedPrecision(int[] order, int[] drawn)
    {
        var (sum, frauds, seen) = (0.0, 0.0, 0.0);
        foreach (var at in order)
        {
            var times = drawn[cards[at]];
            seen += times;
            if (labels[at] && times > 0)
            {
                frauds += times;
                sum += times * frauds / seen;
            }
        }

        return frauds > 0 ? sum / frauds : 0;
    }
}

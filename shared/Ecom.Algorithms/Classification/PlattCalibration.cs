namespace Ecom.Algorithms.Classification;

/// <summary>Converts margins into probabilities with a logistic curve fitted to observed labels.</summary>
/// <remarks>
/// J. Platt, "Probabilistic outputs for support vector machines", 1999: p = 1 / (1 + exp(−(a m + b))), by logistic
/// regression on one feature. It uses Platt's targets (N₊ + 1) / (N₊ + 2) and 1 / (N₋ + 2), because 1 and 0 would give
/// overconfident results when the margins separate the classes. The ranking is preserved.
/// </remarks>
/// <param name="Slope">The slope a, which is positive to preserve the ranking.</param>
/// <param name="Intercept">The intercept b.</param>
public readonly record struct PlattCalibration(double Slope, double Intercept)
{
    /// <summary>The standard logistic function, without calibration.</summary>
    public static PlattCalibration None => new(1, 0);

    /// <summary>Fits on rows that the model has not seen.</summary>
    /// <param name="margins">Their margins.</param>
    /// <param name="labels">Whether each was positive; both classes must occur.</param>
    /// <returns>The calibration; <see cref="None"/> if it would reverse the ranking.</returns>
    public static PlattCalibration Fit(ReadOnlySpan<double> margins, ReadOnlySpan<bool> labels)
    {
        var positives = labels.Count(true);
        if (positives == 0 || positives == labels.Length)
        {
            throw new ArgumentException("Both classes must occur.", nameof(labels));
        }

        var (ofPositives, ofOthers) = ((positives + 1.0) / (positives + 2), 1.0 / (labels.Length - positives + 2));
        var rows = new float[margins.Length];
        var targets = new double[margins.Length];
        for (var at = 0; at < rows.Length; at++)
        {
            (rows[at], targets[at]) = ((float)margins[at], labels[at] ? ofPositives : ofOthers);
        }

        var model = LogisticRegression.Fit(rows, 1, targets, penalty: 0);
        return model.Weights[0] > 0 ? new PlattCalibration(model.Weights[0], model.Margin([0])) : None;
    }

    /// <summary>The probability that belongs to a margin.</summary>
    public double Probability(double margin) => 1 / (1 + Math.Exp(-((Slope * margin) + Intercept)));
}

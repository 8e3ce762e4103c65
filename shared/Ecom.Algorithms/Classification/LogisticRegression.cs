namespace Ecom.Algorithms.Classification;

/// <summary>L2-regularised logistic regression on standardised features.</summary>
/// <remarks>
/// Minimises Σ log-loss + ½ λ |w|² by Newton's method with step halving, to a gradient tolerance of 1e-10. Features are
/// scaled to mean 0 and standard deviation 1, constant features stay 0, and the intercept is not penalised. λ = 1 is
/// scikit-learn's default (C = 1). Cost: n·d² for each of about ten steps. Deterministic.
/// </remarks>
public sealed class LogisticRegression
{
    private readonly double[] _weights;
    private readonly double _intercept;

    private LogisticRegression(double[] weights, double intercept) => (_weights, _intercept) = (weights, intercept);

    /// <summary>The weights on the original feature scale.</summary>
    public IReadOnlyList<double> Weights => _weights;

    /// <summary>Fits the model to binary labels.</summary>
    /// <param name="rows">The finite features in row-major order.</param>
    /// <param name="features">Columns of a row, at least 1.</param>
    /// <param name="labels">Whether each row is positive; both classes must occur.</param>
    /// <param name="penalty">λ, not negative. Default 1.</param>
    /// <exception cref="ArgumentException">Sizes differ, or a class is missing.</exception>
    public static LogisticRegression Fit(
        ReadOnlySpan<float> rows, int features, ReadOnlySpan<bool> labels, double penalty = 1)
    {
        if (!labels.Contains(true) || !labels.Contains(false))
        {
            throw new ArgumentException("Both classes must occur.", nameof(labels));
        }

        var targets = new double[labels.Length];
        for (var row = 0; row < targets.Length; row++)
        {
            targets[row] = labels[row] ? 1 : 0;
        }

        return Fit(rows, features, targets, penalty);
    }

    /// <summary>Fits the model to target probabilities.</summary>
    /// <param name="rows">The finite features in row-major order.</param>
    /// <param name="features">Columns of a row, at least 1.</param>
    /// <param name="targets">The probability that each row is positive, 0 to 1; not all 0, nor all 1.</param>
    /// <param name="penalty">λ, not negative.</param>
    /// <exception cref="ArgumentException">Sizes differ.</exception>
    public static LogisticRegression Fit(
        ReadOnlySpan<float> rows, int features, ReadOnlySpan<double> targets, double penalty)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(features);
        ArgumentOutOfRangeException.ThrowIfNegative(penalty);
        if (rows.Length != features * targets.Length)
        {
            throw new ArgumentException("There must be as many labels as rows.", nameof(targets));
        }

        var (means, deviations) = Scale(rows, features);
        var scaled = new double[rows.Length];
        for (var at = 0; at < rows.Length; at++)
        {
            var feature = at % features;
            scaled[at] = deviations[feature] > 0 ? (rows[at] - means[feature]) / deviations[feature] : 0;
        }

        var solution = LogisticLoss.Minimise(scaled, features, targets, penalty);
        var weights = new double[features];
        var intercept = solution[features];
        for (var feature = 0; feature < features; feature++)
        {
            weights[feature] = deviations[feature] > 0 ? solution[feature] / deviations[feature] : 0;
            intercept -= weights[feature] * means[feature];
        }

        return new LogisticRegression(weights, intercept);
    }

    /// <summary>The log-odds of a row.</summary>
    /// <param name="row">As many values as features.</param>
    public double Margin(ReadOnlySpan<float> row)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(row.Length, _weights.Length);
        var margin = _intercept;
        for (var feature = 0; feature < row.Length; feature++)
        {
            margin += _weights[feature] * row[feature];
        }

        return margin;
    }

    private static (double[] Means, double[] Deviations) Scale(ReadOnlySpan<float> rows, int features)
    {
        var means = new double[features];
        var deviations = new double[features];
        var count = rows.Length / features;
        for (var at = 0; at < rows.Length; at++)
        {
            means[at % features] += rows[at] / (double)count;
        }

        for (var at = 0; at < rows.Length; at++)
        {
            var off = rows[at] - means[at % features];
            deviations[at % features] += off * off / count;
        }

        for (var feature = 0; feature < features; feature++)
        {
            deviations[feature] = Math.Sqrt(deviations[feature]);
        }

        return (means, deviations);
    }
}

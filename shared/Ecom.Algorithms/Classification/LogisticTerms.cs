using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Classification;

/// <summary>
/// A logistic regression in its serving form, with one term per feature relative to the training mean.
/// </summary>
/// <remarks>
/// Each value is standardised and clipped to <see cref="MaxDeviations"/> standard deviations, so that one outlier
/// cannot dominate. A missing value is imputed with the mean, and has its own weight if the feature had missing values
/// in training. Fitted by <see cref="LogisticRegression"/>. Cost: O(features). Deterministic.
/// </remarks>
public sealed class LogisticTerms : IMarginModel
{
    /// <summary>The number of standard deviations at which values are clipped.</summary>
    public const float MaxDeviations = 5;

    private readonly LogisticTerm[] _terms;

    /// <summary>Creates the model from its terms.</summary>
    /// <param name="intercept">Log-odds of the mean row.</param>
    /// <param name="terms">One for each feature; all numbers finite, scales not negative.</param>
    /// <exception cref="ArgumentException">A number is not finite, or a scale is negative.</exception>
    public LogisticTerms(double intercept, IReadOnlyList<LogisticTerm> terms)
    {
        ArgumentOutOfRangeException.ThrowIfZero(terms.Count, nameof(terms));
        if (!double.IsFinite(intercept) || !terms.All(term => term.IsValid))
        {
            throw new ArgumentException("The terms are invalid.", nameof(terms));
        }

        (Intercept, _terms) = (intercept, [.. terms]);
    }

    /// <summary>Log-odds of the mean row.</summary>
    public double Intercept { get; }

    /// <inheritdoc/>
    public int Features => _terms.Length;

    /// <summary>The terms, one for each feature.</summary>
    public IReadOnlyList<LogisticTerm> Terms => _terms;

    /// <summary>Fits the model.</summary>
    /// <param name="rows">The features in row-major order; NaN means missing.</param>
    /// <param name="features">The number of features, at least 1.</param>
    /// <param name="labels">Whether each row is positive; both classes must occur.</param>
    /// <param name="penalty">The L2 penalty, not negative. Default 1.</param>
    /// <exception cref="ArgumentException">Sizes differ, or a class is missing.</exception>
    public static LogisticTerms Fit(
        ReadOnlySpan<float> rows, int features, bool[] labels, double penalty = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(features);
        if (rows.Length != (long)features * labels.Length)
        {
            throw new ArgumentException("There must be as many labels as rows.", nameof(labels));
        }

        var scales = new (double Mean, double Scale, double Missing)[features];
        for (var feature = 0; feature < features; feature++)
        {
            scales[feature] = ComputeScale(rows, features, feature);
        }

        int[] gaps = [.. Enumerable.Range(0, features).Where(feature => scales[feature].Missing is > 0 and < 1)];
        var width = features + gaps.Length;
        var table = BuildDesignMatrix(rows, labels.Length, scales, gaps);
        var model = LogisticRegression.Fit(table, width, labels, penalty);
        var terms = new LogisticTerm[features];
        var intercept = model.Margin(new float[width]);
        for (var feature = 0; feature < features; feature++)
        {
            var (mean, scale, missing) = scales[feature];
            var gap = Array.BinarySearch(gaps, feature);
            var weight = gap < 0 ? 0 : model.Weights[features + gap];
            intercept += weight * missing;
            terms[feature] = new LogisticTerm(
                mean, scale, model.Weights[feature], -weight * missing, weight * (1 - missing));
        }

        return new LogisticTerms(intercept, terms);
    }

    /// <inheritdoc/>
    public double Margin(ReadOnlySpan<float> row)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(row.Length, Features);
        var margin = Intercept;
        for (var feature = 0; feature < row.Length; feature++)
        {
            margin += Contribution(_terms[feature], row[feature]);
        }

        return margin;
    }

    /// <inheritdoc/>
    public double Explain(ReadOnlySpan<float> row, Span<double> contributions)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(row.Length, Features);
        ArgumentOutOfRangeException.ThrowIfNotEqual(contributions.Length, Features);
        var margin = Intercept;
        for (var feature = 0; feature < row.Length; feature++)
        {
            contributions[feature] = Contribution(_terms[feature], row[feature]);
            margin += contributions[feature];
        }

        return margin;
    }

    /// <summary>Writes the terms.</summary>
    public void Write(BinaryWriter writer)
    {
        writer.Write(_terms.Length);
        writer.Write(Intercept);
        foreach (var term in _terms)
        {
            writer.Write(term.Mean);
            writer.Write(term.Scale);
            writer.Write(term.Weight);
            writer.Write(term.Known);
            writer.Write(term.Missing);
        }
    }

    /// <summary>Restores what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The data has a different format.</exception>
    public static LogisticTerms Read(BinaryReader reader)
    {
        var count = reader.ReadInt32();
        if (count is < 1 or > 100_000)
        {
            throw new InvalidDataException("The number of terms is invalid.");
        }

        var intercept = reader.ReadDouble();
        var terms = new LogisticTerm[count];
        foreach (ref var term in terms.AsSpan())
        {
            term = new LogisticTerm(
                reader.ReadDouble(), reader.ReadDouble(), reader.ReadDouble(), reader.ReadDouble(),
                reader.ReadDouble());
        }

        try
        {
            return new LogisticTerms(intercept, terms);
        }
        catch (ArgumentException error)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }

    private static double Contribution(in LogisticTerm term, float value) => float.IsNaN(value)
        ? term.Missing
        : term.Known + (term.Weight * Deviation(value, term.Mean, term.Scale));

    private static double Deviation(float value, double mean, double scale) =>
        float.IsNaN(value) || scale <= 0 ? 0 : Math.Clamp((value - mean) / scale, -MaxDeviations, MaxDeviations);

    // The standardised values, followed by a missing-value indicator for each feature that has gaps.
    private static float[] BuildDesignMatrix(
        ReadOnlySpan<float> rows, int count, (double Mean, double Scale, double Missing)[] scales, int[] gaps)
    {
        var (features, width) = (scales.Length, scales.Length + gaps.Length);
        var table = new float[(long)width * count];
        for (var row = 0; row < count; row++)
        {
            var from = rows.Slice(row * features, features);
            var to = table.AsSpan(row * width, width);
            for (var feature = 0; feature < features; feature++)
            {
                to[feature] = (float)Deviation(from[feature], scales[feature].Mean, scales[feature].Scale);
            }

            for (var gap = 0; gap < gaps.Length; gap++)
            {
                to[features + gap] = float.IsNaN(from[gaps[gap]]) ? 1 : 0;
            }
        }

        return table;
    }

    private static (double Mean, double Scale, double Missing) ComputeScale(
        ReadOnlySpan<float> rows, int features, int feature)
    {
        var (count, known, mean, squares) = (0, 0, 0.0, 0.0);
        for (var at = feature; at < rows.Length; at += features, count++)
        {
            if (float.IsFinite(rows[at]))
            {
                // Welford's recurrence.
                var off = rows[at] - mean;
                mean += off / ++known;
                squares += off * (rows[at] - mean);
            }
        }

        return (mean, known == 0 ? 0 : Math.Sqrt(squares / known), 1 - (known / (double)Math.Max(1, count)));
    }
}

/// <summary>One feature's term in a logistic regression.</summary>
/// <param name="Mean">The mean of the training values.</param>
/// <param name="Scale">Their standard deviation; 0 for a constant feature, which has no effect.</param>
/// <param name="Weight">The change in log-odds per standard deviation above the mean.</param>
/// <param name="Known">The log-odds offset when the value is present.</param>
/// <param name="Missing">The log-odds offset when the value is missing.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct LogisticTerm(double Mean, double Scale, double Weight, double Known, double Missing)
{
    internal bool IsValid => double.IsFinite(Mean) && double.IsFinite(Scale) && Scale >= 0
        && double.IsFinite(Weight) && double.IsFinite(Known) && double.IsFinite(Missing);
}

namespace Ecom.Algorithms.Classification;

/// <summary>A binary classifier whose log-odds can be decomposed by feature. Immutable and thread-safe.</summary>
public interface IMarginModel
{
    /// <summary>The number of features.</summary>
    int Features { get; }

    /// <summary>The log-odds of a row.</summary>
    /// <param name="row">As many values as features; NaN is missing.</param>
    double Margin(ReadOnlySpan<float> row);

    /// <summary>
    /// Returns exactly the same log-odds as <see cref="Margin"/>, and computes each feature's contribution.
    /// </summary>
    /// <param name="row">As many values as features; NaN is missing.</param>
    /// <param name="contributions">Receives each feature's contribution relative to the baseline log-odds.</param>
    double Explain(ReadOnlySpan<float> row, Span<double> contributions);
}

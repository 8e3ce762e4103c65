namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Forecasts series with known plans as the mean of a quadratic and a linear regression, which is more accurate than
/// either.
/// </summary>
/// <param name="all">The series.</param>
/// <param name="last">Last period that is known.</param>
internal sealed class PlannedExpectations(IReadOnlyList<PlannedSeries> all, int last)
{
    private readonly PlannedView _curved = new(all, last, isCurved: true);
    private readonly PlannedView _straight = new(all, last, isCurved: false);

    /// <summary>Forecasts the log units of each period of a series, with the variance.</summary>
    /// <param name="one">The series.</param>
    /// <param name="ahead">The number of periods ahead. That many initial forecasts are 0.</param>
    public (double Value, double Variance)[] Predict(PlannedSeries one, int ahead = 1) =>
    [
        .. _curved.Predict(one, ahead).Zip(
            _straight.Predict(one, ahead),
            (curved, straight) => ((curved.Value + straight.Value) / 2, curved.Variance)),
    ];
}

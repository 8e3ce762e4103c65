namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Forecasts series with known plans: the mean of a curved and a straight regression, which errs less than either.
/// </summary>
/// <param name="all">The series.</param>
/// <param name="last">Last period that is known.</param>
internal sealed class PlannedExpectations(IReadOnlyList<PlannedSeries> all, int last)
{
    private readonly PlannedView _curved = new(all, last, isCurved: true);
    private readonly PlannedView _straight = new(all, last, isCurved: false);

    /// <summary>Forecasts the logarithm of the units of each period of a series, with its variance.</summary>
    /// <param name="one">The series.</param>
    /// <param name="ahead">Periods ahead; as many forecasts at the start are 0.</param>
    public (double Value, double Variance)[] Of(PlannedSeries one, int ahead = 1) =>
    [
        .. _curved.Of(one, ahead).Zip(
            _straight.Of(one, ahead),
            (curved, straight) => ((curved.Value + straight.Value) / 2, curved.Variance)),
    ];
}

using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>
/// Forecasts a series from planned regressors, such as prices, around a drifting level. It starts from effects shared
/// by all series and learns the series' own effects online.
/// </summary>
/// <remarks>
/// The dynamic linear model of West and Harrison, "Bayesian forecasting and dynamic models", 1997, chapters 4 and 9, a
/// Kalman filter; outliers are cut. Variances are in units of the series' own noise. Cost per period: the square of the
/// number of columns. Not thread-safe.
/// </remarks>
public sealed class PlannedRegression
{
    private const double LevelDrift = 0.01;
    private const double EffectDrift = 0.002;
    private const double MostDeviations = 2;

    // The prior noise variance, its weight in periods, and the maximum number of periods remembered.
    private const double UsualNoise = 0.15;
    private const double FewPeriods = 5;
    private const double ManyPeriods = 50;

    private readonly double[] _state;
    private readonly double[][] _covariance;
    private readonly double[] _drifts;
    private double _noises = FewPeriods * UsualNoise;
    private double _periods = FewPeriods;
    private bool _hasBegun;

    /// <param name="effects">Effect of each column on the value, common to all series.</param>
    /// <param name="doubts">Variance of each effect between series.</param>
    public PlannedRegression(ReadOnlySpan<double> effects, ReadOnlySpan<double> doubts)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(doubts.Length, effects.Length);
        _state = [0, .. effects];
        double[] variances = [1, .. doubts];
        _drifts = [LevelDrift, .. doubts];
        TensorPrimitives.Multiply(_drifts.AsSpan(1), EffectDrift, _drifts.AsSpan(1));
        _covariance = [.. variances.Select((variance, at) =>
        {
            var row = new double[variances.Length];
            row[at] = variance;
            return row;
        })];
    }

    /// <summary>Forecasts a coming period.</summary>
    /// <param name="planned">The columns of that period.</param>
    /// <param name="ahead">Periods since the last one that was observed.</param>
    /// <returns>The value, and its variance.</returns>
    public (double Value, double Variance) Expect(ReadOnlySpan<double> planned, int ahead = 1)
    {
        double[] causes = [1, .. planned];
        var spread = 1 + TensorPrimitives.Dot<double>(GainsOf(causes), causes);
        for (var at = 0; at < causes.Length; at++)
        {
            spread += ahead * _drifts[at] * causes[at] * causes[at];
        }

        return (TensorPrimitives.Dot<double>(_state, causes), spread * _noises / _periods);
    }

    /// <summary>Learns from a period.</summary>
    /// <param name="planned">Its columns.</param>
    /// <param name="value">Its value.</param>
    /// <param name="since">Periods since the previous one.</param>
    public void Observe(ReadOnlySpan<double> planned, double value, int since = 1)
    {
        double[] causes = [1, .. planned];
        if (!_hasBegun)
        {
            _state[0] = value - TensorPrimitives.Dot(_state.AsSpan(1), planned);
            _hasBegun = true;
        }

        for (var at = 0; at < _drifts.Length; at++)
        {
            _covariance[at][at] += since * _drifts[at];
        }

        var gains = GainsOf(causes);
        var spread = 1 + TensorPrimitives.Dot<double>(gains, causes);
        var most = MostDeviations * Math.Sqrt(spread * _noises / _periods);
        var miss = Math.Clamp(value - TensorPrimitives.Dot<double>(_state, causes), -most, most);
        var forget = Math.Min(1, ManyPeriods / (_periods + 1));
        (_noises, _periods) = (forget * (_noises + (miss * miss / spread)), forget * (_periods + 1));
        TensorPrimitives.MultiplyAdd(gains, miss / spread, _state, _state);
        for (var at = 0; at < gains.Length; at++)
        {
            TensorPrimitives.MultiplyAdd(gains, -gains[at] / spread, _covariance[at], _covariance[at]);
        }
    }

    private double[] GainsOf(double[] causes) =>
        Array.ConvertAll(_covariance, row => TensorPrimitives.Dot<double>(row, causes));
}

using System.Numerics.Tensors;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>
/// Forecasts a series from planned regressors, such as prices, around a drifting level. It starts from effects shared
/// by all series and learns the series' own effects online.
/// </summary>
/// <remarks>
/// The dynamic linear model of West and Harrison, "Bayesian forecasting and dynamic models", 1997, chapters 4 and 9, a
/// Kalman filter; outliers are cut. Variances are in units of the series' own noise. Cost per period: the square of the
/// number of columns. Not thread-safe.
/// </remarks>
internal sealed class PlannedRegression
{
    private const double LevelDrift = 0.01;
    private const double EffectDrift = 0.002;
    private const double MaxDeviations = 2;

    // The prior noise variance, its weight in periods, and the maximum number of periods remembered.
    private const double PriorNoise = 0.15;
    private const double PriorPeriods = 5;
    private const double MaxPeriods = 50;

    private readonly double[] _state;
    private readonly double[][] _covariance;
    private readonly double[] _drifts;
    private double _noises = PriorPeriods * PriorNoise;
    private double _periods = PriorPeriods;
    private bool _hasBegun;

    /// <param name="effects">Effect of each column on the value, common to all series.</param>
    /// <param name="effectVariances">Variance of each effect between series.</param>
    public PlannedRegression(ReadOnlySpan<double> effects, ReadOnlySpan<double> effectVariances)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(effectVariances.Length, effects.Length);
        _state = [0, .. effects];
        double[] variances = [1, .. effectVariances];
        _drifts = [LevelDrift, .. effectVariances];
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
    public (double Value, double Variance) Predict(ReadOnlySpan<double> planned, int ahead = 1)
    {
        double[] regressors = [1, .. planned];
        var spread = 1 + TensorPrimitives.Dot<double>(ComputeGains(regressors), regressors);
        for (var at = 0; at < regressors.Length; at++)
        {
            spread += ahead * _drifts[at] * regressors[at] * regressors[at];
        }

        return (TensorPrimitives.Dot<double>(_state, regressors), spread * _noises / _periods);
    }

    /// <summary>Learns from a period.</summary>
    /// <param name="planned">Its columns.</param>
    /// <param name="value">Its value.</param>
    /// <param name="since">Periods since the previous one.</param>
    public void Observe(ReadOnlySpan<double> planned, double value, int since = 1)
    {
        double[] regressors = [1, .. planned];
        if (!_hasBegun)
        {
            _state[0] = value - TensorPrimitives.Dot(_state.AsSpan(1), planned);
            _hasBegun = true;
        }

        for (var at = 0; at < _drifts.Length; at++)
        {
            _covariance[at][at] += since * _drifts[at];
        }

        var gains = ComputeGains(regressors);
        var spread = 1 + TensorPrimitives.Dot<double>(gains, regressors);
        var max = MaxDeviations * Math.Sqrt(spread * _noises / _periods);
        var residual = Math.Clamp(value - TensorPrimitives.Dot<double>(_state, regressors), -max, max);
        var forget = Math.Min(1, MaxPeriods / (_periods + 1));
        (_noises, _periods) = (forget * (_noises + (residual * residual / spread)), forget * (_periods + 1));
        TensorPrimitives.MultiplyAdd(gains, residual / spread, _state, _state);
        for (var at = 0; at < gains.Length; at++)
        {
            TensorPrimitives.MultiplyAdd(gains, -gains[at] / spread, _covariance[at], _covariance[at]);
        }
    }

    private double[] ComputeGains(double[] regressors) =>
        Array.ConvertAll(_covariance, row => TensorPrimitives.Dot<double>(row, regressors));
}

using System.Numerics.Tensors;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A seasonal ARMA model fitted to a stationary series.</summary>
/// <remarks>
/// Source: Box and Jenkins, "Time series analysis: forecasting and control", 1970. Uses least squares with
/// back-forecasting, which approximates maximum likelihood, solved by Levenberg-Marquardt. O(length · terms²) per step.
/// </remarks>
internal sealed class ArimaModel
{
    private const int MaxSteps = 30;
    private const int MaxTries = 8;
    private const double Tolerance = 1e-5;
    private const int PeriodsBefore = 20;
    private const int SeasonsBefore = 2;

    // Limits on partial autocorrelations: a step is rejected above the first, and a model above the second.
    private const double MaxStepPartial = 0.99;
    private const double MaxModelPartial = 0.985;

    private readonly double[] _series;
    private readonly int _season;
    private readonly ArimaOrder _order;
    private readonly int _backcastLength;
    private readonly int _padding;
    private readonly double[] _coefficients;

    /// <summary>Fits a model.</summary>
    /// <param name="series">At least one value.</param>
    /// <param name="season">Periods of a season.</param>
    /// <param name="order">Its terms.</param>
    public ArimaModel(double[] series, int season, ArimaOrder order)
    {
        (_series, _season, _order) = (series, season, order);
        var hasSeason = order.SeasonalAr + order.SeasonalMa > 0;
        _backcastLength = order.Count == 0 ? 0 : PeriodsBefore + (hasSeason ? SeasonsBefore * season : 0);
        _padding = Math.Max(
            order.Ar + (season * order.SeasonalAr), order.Ma + (season * order.SeasonalMa));
        _coefficients = new double[order.Count];
        if (order.HasMean)
        {
            _coefficients[^1] = series.Average();
        }

        var squares = Fit();
        var (count, all) = (series.Length, order.Count + 1);
        var isAtLimits = all + 1 >= count || Persistence(_coefficients).Max > MaxModelPartial;
        var misfit = count * Math.Log(Math.Max(squares / count, 1e-300));
        var penalty = 2.0 * all * count / (count - all - 1);
        Criterion = isAtLimits ? double.PositiveInfinity : misfit + penalty;
    }

    /// <summary>The corrected Akaike criterion (AICc); lower is better. Infinite for a model at its limits.</summary>
    public double Criterion { get; }

    /// <summary>The AR, MA, seasonal AR and seasonal MA coefficients, followed by the mean.</summary>
    public ReadOnlySpan<double> Coefficients => _coefficients;

    /// <summary>Forecasts the series.</summary>
    public double[] Forecast(int horizon)
    {
        var (values, _) = Run(_coefficients, horizon);
        var mean = _order.HasMean ? _coefficients[^1] : 0;
        return [.. values[^horizon..].Select(value => value + mean)];
    }

    // Returns the minimum sum of squared errors and leaves the optimum in _coefficients.
    private double Fit()
    {
        var errors = Residuals(_coefficients);
        var minError = TensorPrimitives.SumOfSquares<double>(errors);
        var damping = 0.01;
        for (var step = 0; step < MaxSteps && _coefficients.Length > 0 && minError > 1e-300; step++)
        {
            var (slopes, before) = (Jacobian(errors), minError);
            for (var tries = 0; tries < MaxTries && minError == before; tries++)
            {
                var next = Step(slopes, errors, damping);
                var moved = Persistence(next).Max <= MaxStepPartial ? Residuals(next) : null;
                if (moved is not null && TensorPrimitives.SumOfSquares<double>(moved) is var sum && sum < minError)
                {
                    next.CopyTo(_coefficients, 0);
                    (errors, minError, damping) = (moved, sum, damping / 10);
                }
                else
                {
                    damping *= 8;
                }
            }

            if (before - minError <= Tolerance * before)
            {
                break;
            }
        }

        return minError;
    }

    // The derivative of each error with respect to each coefficient.
    private double[][] Jacobian(double[] errors)
    {
        var slopes = new double[_coefficients.Length][];
        for (var one = 0; one < slopes.Length; one++)
        {
            var isMean = _order.HasMean && one == slopes.Length - 1;
            var delta = 1e-5 * (isMean ? TensorPrimitives.Norm<double>(errors) / Math.Sqrt(_series.Length) : 1);
            double[] near = [.. _coefficients];
            near[one] += delta;
            slopes[one] = Residuals(near);
            TensorPrimitives.Subtract(slopes[one], errors, slopes[one]);
            TensorPrimitives.Divide(slopes[one], delta, slopes[one]);
        }

        return slopes;
    }

    // Solves the linearised least squares problem. The matrix is positive definite.
    private double[] Step(double[][] slopes, double[] errors, double damping)
    {
        var count = slopes.Length;
        var rows = new double[count][];
        for (var row = 0; row < count; row++)
        {
            rows[row] =
            [
                .. slopes.Select(slope => TensorPrimitives.Dot<double>(slopes[row], slope)),
                -TensorPrimitives.Dot<double>(slopes[row], errors),
            ];
            rows[row][row] = (rows[row][row] * (1 + damping)) + 1e-12;
        }

        for (var pivot = 0; pivot < count; pivot++)
        {
            for (var row = 0; row < count; row++)
            {
                var factor = row == pivot ? 0 : rows[row][pivot] / rows[pivot][pivot];
                for (var column = pivot; column <= count && factor != 0; column++)
                {
                    rows[row][column] -= factor * rows[pivot][column];
                }
            }
        }

        return [.. _coefficients.Select((value, one) => value + (rows[one][count] / rows[one][one]))];
    }

    // Returns the values and errors from the backcast period to the end of the horizon.
    private (double[] Values, double[] Errors) Run(double[] at, int horizon)
    {
        var (own, errors) = Terms(at);
        var mean = _order.HasMean ? at[^1] : 0;
        var count = _series.Length;

        // The model is time-reversible, so it can extend the series into the past.
        var back = new double[_padding + count + _backcastLength];
        for (var t = 0; t < count; t++)
        {
            back[_padding + t] = _series[count - 1 - t] - mean;
        }

        Filter(own, errors, back, new double[back.Length], _padding + count);

        var values = new double[_padding + _backcastLength + count + horizon];
        for (var t = 0; t < _backcastLength + count; t++)
        {
            values[_padding + t] = back[^(t + 1)];
        }

        var made = new double[values.Length];
        Filter(own, errors, values, made, values.Length - horizon);
        return (values, made);
    }

    // Computes the errors of the known values, then fills in forecasts after them.
    private void Filter(
        (int Lag, double Weight)[] own, (int Lag, double Weight)[] past, double[] values, double[] errors, int known)
    {
        for (var t = _padding; t < values.Length; t++)
        {
            var expected = 0.0;
            foreach (var (lag, weight) in own)
            {
                expected += weight * values[t - lag];
            }

            foreach (var (lag, weight) in past)
            {
                expected += weight * errors[t - lag];
            }

            if (t < known)
            {
                errors[t] = values[t] - expected;
            }
            else
            {
                values[t] = expected;
            }
        }
    }

    // Multiplies the non-seasonal and seasonal polynomials.
    private ((int, double)[] Own, (int, double)[] Errors) Terms(double[] at)
    {
        var own = at.AsSpan(0, _order.Ar);
        var errors = at.AsSpan(_order.Ar, _order.Ma);
        var seasonal = at.AsSpan(_order.Ar + _order.Ma);
        return (Product(own, seasonal[.._order.SeasonalAr], -1),
            Product(errors, seasonal.Slice(_order.SeasonalAr, _order.SeasonalMa), 1));
    }

    private (int Lag, double Weight)[] Product(ReadOnlySpan<double> single, ReadOnlySpan<double> seasonal, int sign)
    {
        var terms = new (int, double)[((single.Length + 1) * (seasonal.Length + 1)) - 1];
        var next = 0;
        for (var far = 0; far <= seasonal.Length; far++)
        {
            for (var near = far == 0 ? 1 : 0; near <= single.Length; near++)
            {
                terms[next++] = ((far * _season) + near,
                    far == 0 ? single[near - 1] : near == 0 ? seasonal[far - 1]
                    : sign * seasonal[far - 1] * single[near - 1]);
            }
        }

        return terms;
    }

    // Errors scaled so that their sum of squares tracks the likelihood, which penalises nearly non-stationary models.
    private double[] Residuals(double[] at)
    {
        var errors = Run(at, 0).Errors;
        var scale = Math.Exp(Persistence(at).Determinant / 2 / _series.Length);
        TensorPrimitives.Multiply<double>(errors, scale, errors);
        return errors;
    }

    // The largest partial autocorrelation of any of the polynomials, and the logarithm of the covariances' determinant.
    private (double Max, double Determinant) Persistence(double[] at)
    {
        var (max, determinant, from) = (0.0, 0.0, 0);
        foreach (var (count, isOwn, lag) in ((int, bool, int)[])[
            (_order.Ar, true, 1), (_order.Ma, false, 1),
            (_order.SeasonalAr, true, _season), (_order.SeasonalMa, false, _season)])
        {
            double[] weights = [.. at.Skip(from).Take(count).Select(weight => isOwn ? weight : -weight)];
            from += count;
            for (var last = count - 1; last >= 0; last--)
            {
                var partial = weights[last];
                var square = partial * partial;
                if (!(square < 1))
                {
                    return (double.PositiveInfinity, 0);
                }

                max = Math.Max(max, Math.Abs(partial));
                var reach = isOwn ? 0 : Math.Pow(square, 1 + (_series.Length / (double)(lag * (last + 1))));
                determinant += lag * (last + 1) * Math.Log((1 - reach) / (1 - square));
                var longer = weights[..last];
                for (var one = 0; one < last; one++)
                {
                    weights[one] = (longer[one] + (partial * longer[last - 1 - one])) / (1 - square);
                }
            }
        }

        return (max, determinant);
    }
}

/// <summary>The order of a seasonal ARMA model.</summary>
/// <param name="Ar">The number of autoregressive terms.</param>
/// <param name="Ma">The number of moving-average terms.</param>
/// <param name="SeasonalAr">The number of seasonal autoregressive terms.</param>
/// <param name="SeasonalMa">The number of seasonal moving-average terms.</param>
/// <param name="HasMean">Whether the model has a non-zero mean.</param>
internal readonly record struct ArimaOrder(int Ar, int Ma, int SeasonalAr, int SeasonalMa, bool HasMean)
{
    /// <summary>The number of coefficients.</summary>
    public int Count => Ar + Ma + SeasonalAr + SeasonalMa + (HasMean ? 1 : 0);
}

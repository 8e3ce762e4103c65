using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>One form of exponential smoothing, fitted to a series.</summary>
/// <remarks>
/// Source: Hyndman, Koehler, Ord and Snyder, "Forecasting with exponential smoothing", 2008. Weights, damping, first
/// level and first trend are fitted by likelihood; the first season is that of a classical decomposition.
/// </remarks>
internal sealed class SmoothingModel
{
    private const int MaxEvaluations = 500;
    private const double Tolerance = 1e-6;

    private readonly bool _isErrorRelative;
    private readonly Component _trend;
    private readonly Component _season;
    private readonly (double Level, double Slope) _start;
    private readonly int _parameters;
    private readonly Weights _weights;
    private readonly double[] _indexes;
    private State _state;

    private SmoothingModel(
        double[] series, int season, bool isErrorRelative, Component trend, Component seasonal)
    {
        (_isErrorRelative, _trend, _season) = (isErrorRelative, trend, seasonal);
        var pattern = seasonal == Component.None ? null
            : SeasonalPattern.Estimate(series, season, seasonal == Component.Other);
        var firstSeason = pattern?.Indexes ?? [];
        var early = Math.Min(series.Length, Math.Max(10, 2 * season));
        _start = FitLine((pattern?.Remove(series) ?? series).AsSpan(0, early));

        // Alpha and the initial level, followed by the trend and season parameters.
        var free = 2 + (trend == Component.None ? 0 : 2) + (trend == Component.Other ? 1 : 0)
            + (seasonal == Component.None ? 0 : 1);
        var best = new double[free];
        best[0] = -1;
        _indexes = new double[firstSeason.Length];
        NelderMead.Minimise(
            at =>
            {
                firstSeason.CopyTo(_indexes, 0);
                var (weights, state) = Initialise(at);
                return Update(series, weights, ref state) ? Deviance(state) : double.PositiveInfinity;
            },
            best,
            0.5,
            Tolerance,
            MaxEvaluations);
        firstSeason.CopyTo(_indexes, 0);
        (_weights, _state) = Initialise(best);
        Update(series, _weights, ref _state);
        _parameters = free + Math.Max(0, firstSeason.Length - 1) + 1;
    }

    /// <summary>The corrected Akaike criterion (AICc); lower is better.</summary>
    public double Criterion => _parameters + 1 >= _state.Count ? double.PositiveInfinity
        : Deviance(_state) + (2.0 * _parameters * _state.Count / (_state.Count - _parameters - 1));

    /// <summary>Fits every form that suits a series of at least 5 values.</summary>
    /// <param name="series">Oldest first.</param>
    /// <param name="season">Periods of a season; 1 is none.</param>
    public static IEnumerable<SmoothingModel> FitAll(double[] series, int season)
    {
        var isPositive = series.Min() > 0;
        var hasSeason = season > 1 && series.Length > 2 * season;
        foreach (var trend in Enum.GetValues<Component>())
        {
            foreach (var seasonal in Enum.GetValues<Component>())
            {
                if (seasonal != Component.None && (!hasSeason || (seasonal == Component.Other && !isPositive)))
                {
                    continue;
                }

                // A factor for the season with an error that is added can go wrong near zero.
                if (seasonal != Component.Other)
                {
                    yield return new SmoothingModel(series, season, isErrorRelative: false, trend, seasonal);
                }

                if (isPositive)
                {
                    yield return new SmoothingModel(series, season, isErrorRelative: true, trend, seasonal);
                }
            }
        }
    }

    /// <summary>Updates the model with the next values. Returns false if it cannot continue.</summary>
    /// <remarks>
    /// A model that failed on the training series cannot continue either, because it would be evaluated on the new
    /// values alone.
    /// </remarks>
    public bool Observe(ReadOnlySpan<double> values) => _state.Count > 0 && Update(values, _weights, ref _state);

    /// <summary>Adds this model's weighted forecast to a sum.</summary>
    /// <param name="weight">This model's weight in the combination.</param>
    /// <param name="sum">To which the weighted forecast is added; one entry per period ahead.</param>
    public void AddForecast(double weight, Span<double> sum)
    {
        var (level, slope) = (_state.Level, _state.Slope);
        for (var step = 0; step < sum.Length; step++)
        {
            slope *= _weights.Damping;
            level += slope;
            var index = _indexes.Length == 0 ? 0 : _indexes[(_state.Count + step) % _indexes.Length];
            sum[step] += weight * Expected(level, index);
        }
    }

    private (Weights Weights, State State) Initialise(double[] at)
    {
        var alpha = 0.0001 + (0.9998 * Sigmoid(at[0]));
        var level = _start.Level * (1 + at[1]);
        var (beta, slope, damping, next) = (0.0, 0.0, 1.0, 2);
        if (_trend != Component.None)
        {
            beta = alpha * Sigmoid(at[next++] - 1);
            slope = _start.Slope + (at[next++] * 0.1 * _start.Level);
            damping = _trend == Component.Other ? 0.8 + (0.18 * Sigmoid(at[next++])) : 1;
        }

        var gamma = _season == Component.None ? 0 : (1 - alpha) * Sigmoid(at[next] - 1);
        return (new Weights(alpha, beta, gamma, damping), new State(level, slope, 0, 0, 0));
    }

    // One recursion serves additive and multiplicative errors. Returns false if the latter meet a non-positive
    // forecast.
    private bool Update(ReadOnlySpan<double> values, Weights weights, ref State state)
    {
        var (level, slope, squares, logs, count) = state;
        var phase = _indexes.Length == 0 ? 0 : count % _indexes.Length;
        foreach (var value in values)
        {
            var fading = weights.Damping * slope;
            var trended = level + fading;
            var index = _indexes.Length == 0 ? 0 : _indexes[phase];
            var expected = Expected(trended, index);
            var error = value - expected;
            if (_isErrorRelative)
            {
                if (expected <= 0)
                {
                    return false;
                }

                error /= expected;
                logs += Math.Log(expected);
            }

            squares += error * error;
            var without = _season switch
            {
                Component.None => value,
                Component.Additive => value - index,
                _ => value / index,
            };
            var before = level;
            level = trended + (weights.Alpha * (without - trended));
            slope = fading + (weights.Beta / weights.Alpha * (level - before - fading));
            if (_indexes.Length > 0)
            {
                var seen = _season == Component.Additive ? value - trended : value / trended;
                _indexes[phase] = index + (weights.Gamma * (seen - index));
                phase = phase + 1 == _indexes.Length ? 0 : phase + 1;
            }
        }

        state = new State(level, slope, squares, logs, count + values.Length);
        return true;
    }

    private double Expected(double trended, double index) => _season switch
    {
        Component.None => trended,
        Component.Additive => trended + index,
        _ => trended * index,
    };

    // −2 log-likelihood but for a constant.
    private static double Deviance(in State state) =>
        (state.Count * Math.Log(Math.Max(state.Squares, 1e-300))) + (2 * state.Logs);

    private static double Sigmoid(double free) => 1 / (1 + Math.Exp(-free));

    private static (double Level, double Slope) FitLine(ReadOnlySpan<double> values)
    {
        var centre = (values.Length - 1) / 2.0;
        var (mean, products, squares) = (0.0, 0.0, 0.0);
        for (var t = 0; t < values.Length; t++)
        {
            mean += values[t] / values.Length;
            products += (t - centre) * values[t];
            squares += (t - centre) * (t - centre);
        }

        var slope = products / squares;
        return (mean - (slope * (centre + 1)), slope);
    }

    /// <param name="Alpha">The smoothing weight of the level.</param>
    /// <param name="Beta">The smoothing weight of the trend.</param>
    /// <param name="Gamma">The smoothing weight of the season.</param>
    /// <param name="Damping">The trend's damping factor per period.</param>
    private readonly record struct Weights(double Alpha, double Beta, double Gamma, double Damping);

    /// <param name="Level">After the last value, without the season.</param>
    /// <param name="Slope">Trend of a period.</param>
    /// <param name="Squares">Sum of the squared errors.</param>
    /// <param name="Logs">The sum of the log forecasts, for multiplicative errors.</param>
    /// <param name="Count">Values so far.</param>
    private readonly record struct State(double Level, double Slope, double Squares, double Logs, int Count);
}

/// <summary>How a trend or seasonal component enters a model.</summary>
internal enum Component
{
    /// <summary>There is none.</summary>
    None,

    /// <summary>It is added.</summary>
    Additive,

    /// <summary>Multiplicative for a season; additive and damped for a trend.</summary>
    Other,
}

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Exponential smoothing that is fitted once and then updated online.</summary>
/// <remarks>
/// Each new value updates the levels, trends, seasons and model weights. The smoothing parameters stay fixed, so refit
/// when the series changes its behaviour. Not thread-safe.
/// </remarks>
public sealed class FittedSmoothing
{
    /// <summary>The minimum number of values for a fit.</summary>
    public const int MinSeriesLength = 5;

    private readonly List<SmoothingModel> _models;

    private FittedSmoothing(List<SmoothingModel> models) => _models = models;

    /// <summary>Fits every form that suits a series.</summary>
    /// <param name="history">Oldest first, finite, at least <see cref="MinSeriesLength"/> values.</param>
    /// <param name="season">Periods of a season, at least 1 (1: none).</param>
    public static FittedSmoothing Fit(ReadOnlySpan<double> history, int season)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(history.Length, MinSeriesLength, nameof(history));
        ArgumentOutOfRangeException.ThrowIfLessThan(season, 1);
        return new FittedSmoothing([.. SmoothingModel.FitAll([.. history], season)]);
    }

    /// <summary>Updates the model with the next values, in constant time per value.</summary>
    /// <param name="values">Oldest first, finite.</param>
    public void Observe(params ReadOnlySpan<double> values)
    {
        foreach (var value in values)
        {
            if (!double.IsFinite(value))
            {
                throw new ArgumentOutOfRangeException(nameof(values), value, "Every value must be finite.");
            }
        }

        // Multiplicative-error models are dropped once they predict zero or less; additive-error models never are.
        for (var at = _models.Count - 1; at >= 0; at--)
        {
            if (!_models[at].Observe(values))
            {
                _models.RemoveAt(at);
            }
        }
    }

    /// <summary>Expected values of the periods after the last value, at least 0.</summary>
    /// <param name="horizon">Periods ahead, at least 0.</param>
    public double[] Forecast(int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        var best = _models.Min(model => model.Criterion);
        var (forecast, weights) = (new double[horizon], 0.0);
        foreach (var model in _models)
        {
            var weight = double.IsFinite(best) ? Math.Exp((best - model.Criterion) / 2) : 1;
            if (weight > 0.01)
            {
                weights += weight;
                model.AddForecast(weight, forecast);
            }
        }

        return Array.ConvertAll(forecast, value => Math.Max(0, value / weights));
    }
}

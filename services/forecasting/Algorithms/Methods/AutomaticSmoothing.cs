namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Averages all suitable exponential smoothing models, weighted by their likelihood.</summary>
/// <remarks>
/// The forms of <see cref="SmoothingModel"/> are combined with Akaike weights (Burnham and Anderson, "Model selection
/// and multimodel inference", 2002), because the best is seldom much better than the next and may be wrong.
/// </remarks>
/// <param name="season">Periods of a season, at least 1 (1: none).</param>
public sealed class AutomaticSmoothing(int season) : IForecaster
{
    /// <inheritdoc/>
    public string Name => "ets";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(season, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        return history.Length < FittedSmoothing.MinSeriesLength || history.IndexOfAnyExcept(history[0]) < 0
            ? new Theta(season).Forecast(history, horizon)
            : FittedSmoothing.Fit(history, season).Forecast(horizon);
    }
}

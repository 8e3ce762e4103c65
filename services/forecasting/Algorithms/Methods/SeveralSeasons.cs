using System.Numerics.Tensors;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Forecasts a series with multiple seasons, such as daily and weekly, or weekly and yearly.</summary>
/// <remarks>
/// Each additive season is removed (see <see cref="SeasonalTrend"/> for the source) and extrapolated by repeating its
/// last cycle. The remainder is forecast by <see cref="AutomaticSmoothing"/>.
/// </remarks>
/// <param name="seasons">
/// The season lengths, at least 1, in any order. Seasons that the history does not cover more than twice are ignored.
/// </param>
public sealed class SeveralSeasons(params int[] seasons) : IForecaster
{
    /// <inheritdoc/>
    public string Name => "mstl";

    /// <inheritdoc/>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seasons.DefaultIfEmpty(1).Min(), 1, nameof(seasons));
        ArgumentOutOfRangeException.ThrowIfNegative(horizon);
        if (history.IsEmpty)
        {
            return new double[horizon];
        }

        var parts = SeasonalTrend.Decompose(history, seasons).Seasons;
        double[] rest = [.. history];
        foreach (var part in parts)
        {
            TensorPrimitives.Subtract(rest, part.Values, rest);
        }

        var forecast = new AutomaticSmoothing(1).Forecast(rest, horizon);
        for (var step = 0; step < horizon; step++)
        {
            forecast[step] = Math.Max(0, forecast[step] + parts.Sum(part => part.Ahead(step)));
        }

        return forecast;
    }
}

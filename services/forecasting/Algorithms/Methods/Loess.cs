namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Smooths evenly spaced values by locally weighted regression.</summary>
/// <remarks>
/// Source: Cleveland, "Robust locally weighted regression and smoothing scatterplots", J. of the American Statistical
/// Association 1979; without the robust part.
/// </remarks>
internal static class Loess
{
    /// <summary>Returns the smoothed series.</summary>
    /// <param name="values">At least one.</param>
    /// <param name="window">The window length, which must be odd.</param>
    /// <param name="degree">0: their mean; 1: a line.</param>
    public static double[] Smooth(ReadOnlySpan<double> values, int window, int degree)
    {
        var smooth = new double[values.Length];
        for (var at = 0; at < smooth.Length; at++)
        {
            smooth[at] = At(values, at, window, degree);
        }

        return smooth;
    }

    /// <summary>Returns the smoothed value at a position, which may be outside the series.</summary>
    public static double At(ReadOnlySpan<double> values, int place, int window, int degree)
    {
        var from = Math.Clamp(place - (window / 2), 0, Math.Max(0, values.Length - window));
        var near = values.Slice(from, Math.Min(window, values.Length - from));
        var reach = Math.Max(place - from, from + near.Length - 1 - place) + Math.Max(0, (window - near.Length) / 2);
        var (weights, mean, centre, squares, products) = (0.0, 0.0, 0.0, 0.0, 0.0);
        for (var at = 0; at < near.Length; at++)
        {
            var distance = from + at - place;
            var share = Math.Abs(distance) / (reach + 1e-9);
            var weight = 1 - (share * share * share);
            weight = Math.Max(1e-9, weight * weight * weight);
            weights += weight;
            mean += weight * near[at];
            centre += weight * distance;
            squares += weight * distance * distance;
            products += weight * distance * near[at];
        }

        (mean, centre) = (mean / weights, centre / weights);
        var spread = (squares / weights) - (centre * centre);
        return degree == 0 || spread < 1e-6 ? mean
            : mean - (centre * ((products / weights) - (centre * mean)) / spread);
    }
}

using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A product's sales so far on the first, incomplete day of its forecast.</summary>
/// <remarks>
/// Low sales are uninformative until the day is over. Sales that already exceed the full day's forecast by more than
/// noise raise the level, weighted as one day in eight weeks.
/// </remarks>
/// <param name="Units">Units so far.</param>
/// <param name="Orders">Orders so far.</param>
public sealed record SalesSoFar(double Units, double Orders)
{
    private const int WindowDays = 56;

    // The noise threshold, in standard deviations of a day with Poisson orders.
    private const double NoiseDeviations = 2;

    // The day's units per order are capped at this multiple of the usual size.
    private const double MaxSizeRatio = 3;

    /// <summary>Returns the forecast adjusted for these sales; null if it is unchanged.</summary>
    /// <param name="point">Expected units of this day and the next ones, without promotions and events.</param>
    /// <param name="product">The history of complete days.</param>
    /// <param name="factor">The demand multiplier of promotions and events on this day.</param>
    internal double[]? Raise(double[] point, DemandHistory product, double factor)
    {
        var first = Math.Max(0, product.Units.Length - ExponentialDecay.Days);
        var orders = TensorPrimitives.Sum<double>(product.Orders.AsSpan(first));
        var size = orders > 0 ? TensorPrimitives.Sum<double>(product.Units.AsSpan(first)) / orders : 0;
        var units = (size > 0 ? Math.Min(Units, MaxSizeRatio * size * Orders) : Units) / Math.Max(1, factor);
        var excess = units - point[0] - (NoiseDeviations * Math.Sqrt(point[0] * Math.Max(1, size)));
        var (rise, level) = (excess / (Math.Min(product.Units.Length, WindowDays) + 1), point.Average());
        return rise > 0 ? Array.ConvertAll(point, day => day + (level > 0 ? rise * day / level : rise)) : null;
    }
}

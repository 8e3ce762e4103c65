using System.Numerics.Tensors;

namespace Ecom.Algorithms.Forecasting;

/// <summary>What a product has sold on the first day of its forecast, which is not over.</summary>
/// <remarks>
/// The day can only sell more, so few sales say nothing yet. What already lies beyond the whole day's forecast by more
/// than chance raises the level as one day among those of eight weeks would.
/// </remarks>
/// <param name="Units">Units so far.</param>
/// <param name="Orders">Orders so far.</param>
public sealed record SalesSoFar(double Units, double Orders)
{
    private const int Memory = 56;

    // Standard deviations of a day whose orders come by chance.
    private const double Chance = 2;

    // The day counts with at most so many times the usual units per order.
    private const double LargestSize = 3;

    /// <summary>The forecast in the light of these sales; null if they do not change it.</summary>
    /// <param name="point">Expected units of this day and the next ones, without promotions and events.</param>
    /// <param name="product">The whole days before.</param>
    /// <param name="factor">What promotions and events do to this day.</param>
    internal double[]? Raise(double[] point, DemandHistory product, double factor)
    {
        var first = Math.Max(0, product.Units.Length - FadingMemory.Days);
        var orders = TensorPrimitives.Sum<double>(product.Orders.AsSpan(first));
        var size = orders > 0 ? TensorPrimitives.Sum<double>(product.Units.AsSpan(first)) / orders : 0;
        var units = (size > 0 ? Math.Min(Units, LargestSize * size * Orders) : Units) / Math.Max(1, factor);
        var excess = units - point[0] - (Chance * Math.Sqrt(point[0] * Math.Max(1, size)));
        var (rise, level) = (excess / (Math.Min(product.Units.Length, Memory) + 1), point.Average());
        return rise > 0 ? Array.ConvertAll(point, day => day + (level > 0 ? rise * day / level : rise)) : null;
    }
}

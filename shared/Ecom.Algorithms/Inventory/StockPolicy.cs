using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Inventory;

/// <summary>How a product is replenished.</summary>
public sealed record StockPolicyOptions
{
    /// <summary>Periods from an order to its arrival, at least 0.</summary>
    public required int LeadTime { get; init; }

    /// <summary>
    /// The standard deviation of the lead time, at least 0. Default 0. It is ignored for products that are ordered only
    /// once.
    /// </summary>
    public double LeadTimeDeviation { get; init; }

    /// <summary>The periods between stock reviews, at least 1. Default 1.</summary>
    public int ReviewPeriod { get; init; } = 1;

    /// <summary>Periods of demand that an order covers beyond the reorder point, at least 0. Default 0: base
    /// stock.</summary>
    public int CoverPeriods { get; init; }

    /// <summary>Probability in (0, 1) that the stock lasts until the next delivery (cycle service). Default
    /// 0.95.</summary>
    public double ServiceLevel { get; init; } = 0.95;

    /// <summary>
    /// For a product that is ordered only once, the periods until the end of sale, at least 1; otherwise null.
    /// </summary>
    public int? LastPeriod { get; init; }

    /// <summary>Periods that the stock must last: lead time and review period, or until the end of sale.</summary>
    public int ProtectionPeriods => LastPeriod ?? LeadTime + ReviewPeriod;
}

/// <summary>A reorder point and an order-up-to level.</summary>
/// <param name="SafetyStock">The units held to cover forecast error, at least 0.</param>
/// <param name="ReorderPoint">
/// The inventory position (on hand plus on order) at or below which to order: the expected demand over the lead time
/// and review period, plus safety stock.
/// </param>
/// <param name="OrderUpTo">The target inventory position after an order.</param>
public sealed record StockPolicy(double SafetyStock, double ReorderPoint, double OrderUpTo)
{
    /// <summary>Levels from a forecast and its error.</summary>
    /// <remarks>
    /// Source: Silver, Pyke and Thomas, "Inventory and production management in supply chains", chapter 6, (R, s, S)
    /// with normal forecast errors. A service level below one half never makes the safety stock negative.
    /// </remarks>
    /// <param name="demand">
    /// The expected demand of each coming period, at least 0. It must span the lead time, review period and cover.
    /// </param>
    /// <param name="errorDeviation">Standard deviation of the forecast error summed over lead time and review period,
    /// at least 0; see <see cref="DeviationOver"/> when only that of one period is known.</param>
    /// <param name="options">The policy.</param>
    /// <exception cref="ArgumentException">The forecast is too short.</exception>
    public static StockPolicy From(ReadOnlySpan<double> demand, double errorDeviation, StockPolicyOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfNegative(errorDeviation);
        return FromSafetyStock(
            Math.Max(0, NormalDistribution.Quantile(options.ServiceLevel)) * errorDeviation, demand, options);
    }

    /// <summary>Levels from a forecast and a safety stock that is known.</summary>
    /// <remarks>
    /// With demand d per period, a lead time with standard deviation σ adds (d·σ)² to the variance. Source: Chopra and
    /// Meindl, "Supply chain management", chapter on safety inventory.
    /// </remarks>
    /// <param name="safetyStock">The units held to cover forecast error, at least 0.</param>
    /// <param name="demand">
    /// The expected demand of each coming period, at least 0. It must span the lead time, review period and cover.
    /// </param>
    /// <param name="options">The policy.</param>
    /// <exception cref="ArgumentException">The forecast is too short.</exception>
    public static StockPolicy FromSafetyStock(double safetyStock, ReadOnlySpan<double> demand, StockPolicyOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfNegative(safetyStock);
        ArgumentOutOfRangeException.ThrowIfNegative(options.LeadTime, nameof(options));
        ArgumentOutOfRangeException.ThrowIfNegative(options.LeadTimeDeviation, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.ReviewPeriod, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfNegative(options.CoverPeriods, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.ProtectionPeriods, 1, nameof(options));
        var reach = options.ProtectionPeriods + options.CoverPeriods;
        if (demand.Length < reach)
        {
            throw new ArgumentException($"Forecast has {demand.Length} periods, needs {reach}.", nameof(demand));
        }

        var expected = Sum(demand[..options.ProtectionPeriods]);
        var spread = options.LastPeriod is null ? options.LeadTimeDeviation : 0;
        var late = Math.Max(0, NormalDistribution.Quantile(options.ServiceLevel)) * spread * expected
            / options.ProtectionPeriods;
        var safety = Math.Sqrt((safetyStock * safetyStock) + (late * late));
        var reorderPoint = expected + safety;
        var cover = Sum(demand[options.ProtectionPeriods..reach]);
        return new StockPolicy(safety, reorderPoint, reorderPoint + cover);
    }

    /// <summary>Deviation of a sum of independent errors: that of one period times √periods.</summary>
    public static double DeviationOver(int periods, double deviationOfOne)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(periods);
        ArgumentOutOfRangeException.ThrowIfNegative(deviationOfOne);
        return deviationOfOne * Math.Sqrt(periods);
    }

    /// <summary>
    /// Returns the units to order now: 0 above the reorder point, otherwise the gap to the order-up-to level.
    /// </summary>
    /// <param name="position">Stock on hand and on order, less back-orders.</param>
    /// <returns>Whole units, rounded up.</returns>
    public int Quantity(double position) => position > ReorderPoint
        ? 0
        : (int)Math.Min(int.MaxValue, Math.Ceiling(Math.Max(0, OrderUpTo - position) - 1e-9));

    private static double Sum(ReadOnlySpan<double> values)
    {
        var sum = 0.0;
        foreach (var value in values)
        {
            sum += value;
        }

        return sum;
    }
}

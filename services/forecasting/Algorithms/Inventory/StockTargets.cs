using Ecom.Algorithms.Numerics;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Computes the stock levels that the coming demand requires.</summary>
/// <remarks>
/// Sources: Silver, Pyke and Thomas, "Inventory and production management in supply chains", for the levels and the
/// undershoot, and Chopra and Meindl, "Supply chain management", for lead times that vary.
/// </remarks>
public static class StockTargets
{
    // The least certain levels are those of fading products, where more stock rarely saves a sale.
    private const double MaxLevelVariance = 0.2;

    // The level's variance is that of four weeks. This part of it comes from good and bad weeks, which even out less in
    // a shorter period.
    private const double MaxWeeklyVariance = 0.015;

    // The limit of the undershoot, as a multiple of the expected demand.
    private const double MaxUndershoot = 1;

    /// <summary>Returns the levels for an order that is placed on a day of the outlook.</summary>
    /// <param name="outlook">The expected demand.</param>
    /// <param name="options">The policy. Its last period counts from day 0.</param>
    /// <param name="day">The day of the order.</param>
    public static StockPolicy Compute(DemandOutlook outlook, StockPolicyOptions options, int day = 0)
    {
        var days = Math.Max(1, options.LastPeriod - day ?? options.ProtectionPeriods);
        var expected = outlook.Sum(day, days);
        var isReordered = options.LastPeriod is null;
        var late = isReordered ? options.LeadTimeDeviation * expected / days : 0;

        // A sale of many units leaves the stock below the reorder point before anything is ordered.
        var undershoot = Math.Min(Math.Max(0, outlook.Dispersion - 1), MaxUndershoot * expected);
        var mean = isReordered ? expected + undershoot : expected;
        var level = (outlook with { Dispersion = 0 }).GetVariance(1, 0, days);
        level += Math.Min(level, MaxWeeklyVariance) * Math.Clamp((28.0 / days) - 1, 0, 3);
        var variance = (outlook.Dispersion * mean) + (late * late)
            + (expected * expected * level / (1 + (level / MaxLevelVariance)));
        var point = Math.Max(expected, NegativeBinomial.Quantile(mean, variance, GetNominalLevel(outlook, options)));
        var max = isReordered && options.MaxSafetyPeriods is { } limit
            ? expected + outlook.Sum(day, Math.Max(limit, days))
            : double.MaxValue;
        (point, var isLimited) = (Math.Min(point, max), point > max);
        return new StockPolicy(point - expected, point, point + outlook.Sum(day + days, options.CoverPeriods))
        {
            IsLimited = isLimited,
        };
    }

    // Real demand has a longer tail than the distribution, so a higher quantile gives the level that was asked for.
    private static double GetNominalLevel(DemandOutlook outlook, StockPolicyOptions options)
    {
        const double MaxLevel = 0.99999;
        var raised = outlook.Tails.Safety * NormalDistribution.Quantile(options.ServiceLevel);
        return Math.Max(options.ServiceLevel, Math.Min(MaxLevel, NormalDistribution.Cumulative(raised)));
    }
}

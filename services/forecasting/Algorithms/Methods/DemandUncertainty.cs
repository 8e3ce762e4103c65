using System.Numerics.Tensors;
using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Estimates the variances of a product's <see cref="DemandOutlook"/>.</summary>
/// <param name="product">The history without the effects of prices, events and the season.</param>
/// <param name="days">The number of its days that are known.</param>
internal sealed class DemandUncertainty(DemandHistory product, int days)
{
    /// <summary>The levels of forecasts are about as precise as a mean of this many days.</summary>
    public const int LevelDays = 84;

    private const int Week = 7;
    private const int NewDays = 56;
    private const int DispersionDays = 182;

    private const double MaxSamplingVariance = 4;

    // Beyond this many orders in four weeks, a level is ever steadier (Taylor's law).
    private const double BestSellerOrders = 50;

    // A back-test holds only three separate months, and one unexplained peak can dominate it.
    private const double OwnWeight = 0.25;
    private const double MaxOwnVariance = 0.3;

    /// <summary>The variance that chance adds for each expected unit.</summary>
    public double Dispersion { get; } = GetDispersion(product, days);

    /// <summary>Returns an outlook without units for a forecast of a daily level.</summary>
    /// <param name="level">The daily level.</param>
    /// <param name="volatility">How much levels change in the shop.</param>
    /// <param name="levelDays">The maximum number of days that the level is based on.</param>
    public DemandOutlook Estimate(double level, DemandVolatility volatility, int levelDays = LevelDays)
    {
        var exposure = 0.0;
        for (var day = Math.Max(0, days - Math.Min(levelDays, LevelDays)); day < days; day++)
        {
            exposure += product.FactorOn(day);
        }

        // Sales that are steadier than chance, such as standing orders, also change less. New products change more.
        var scale = Math.Min(1, Dispersion) * GetSizeFactor(level);
        var sampling = Math.Min(MaxSamplingVariance, Dispersion / Math.Max(1, level * exposure));
        var change = scale * volatility.Level * (1 + (3 * Math.Max(0, 1 - ((double)days / NewDays))));
        return new([], Dispersion, sampling + change, scale * volatility.Drift) { Tails = volatility.Tails };
    }

    /// <summary>Returns the share of the shop's volatility that a level has. Best sellers change less.</summary>
    public double GetSizeFactor(double level) =>
        1 / Math.Sqrt(1 + (4 * Week * level / Math.Max(1, Dispersion) / BestSellerOrders));

    /// <summary>Returns an outlook that also reflects the back-test, or a shift that outdates it.</summary>
    public DemandOutlook Estimate(double level, DemandVolatility volatility, BacktestResult backtest, Doubt? shift)
    {
        var outlook = Estimate(level, volatility, shift?.Days ?? LevelDays);
        var own = shift?.Variance ?? GetExcess(outlook, backtest);
        return outlook with { LevelVariance = outlook.LevelVariance + own };
    }

    private double GetExcess(DemandOutlook outlook, BacktestResult backtest)
    {
        if (backtest.Errors is not [{ Length: var horizon }, ..])
        {
            return 0;
        }

        var tested = product.Units.AsSpan(days + 1 - horizon - backtest.Errors.Length);
        var total = Math.Max(1, horizon * TensorPrimitives.Average<double>(tested));
        var excess = Math.Pow(backtest.TotalRmse(horizon)!.Value, 2) - outlook.GetVariance(total, 0, horizon);
        return OwnWeight * Math.Clamp(excess / total / total, 0, MaxOwnVariance);
    }

    // Differences between neighbouring days ignore changes of level, and those between weeks ignore weekdays.
    private static double GetDispersion(DemandHistory product, int days)
    {
        var units = WithoutLargestDay(product.Units[..days]);
        double At(int lag)
        {
            var (squares, sum) = (0.0, 0.0);
            for (var day = Math.Max(lag, days - DispersionDays); day < days; day++)
            {
                var (factor, before) = (product.FactorOn(day), product.FactorOn(day - lag));
                var difference = units[day] - units[day - lag];
                squares += factor * before * difference * difference;
                sum += (factor * units[day]) + (before * units[day - lag]);
            }

            return sum > 0 ? squares / sum : 1;
        }

        // A short constant history is not evidence of certainty.
        return Math.Max(days < 4 * Week ? At(1) : Math.Min(At(1), At(Week)), 1 - ((double)days / NewDays));
    }

    // One large order says nothing about the next, so the largest day counts as the second largest.
    private static double[] WithoutLargestDay(double[] units)
    {
        var recent = units.AsSpan(Math.Max(0, units.Length - DispersionDays));
        if (recent.Length > 1)
        {
            ref var largest = ref recent[TensorPrimitives.IndexOfMax<double>(recent)];
            largest = 0;
            largest = TensorPrimitives.Max<double>(recent);
        }

        return units;
    }
}

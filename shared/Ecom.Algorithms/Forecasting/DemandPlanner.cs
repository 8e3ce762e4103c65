using System.Numerics.Tensors;
using Ecom.Algorithms.Inventory;
using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Forecasting;

/// <summary>Computes a product's forecast, back-tests and stock levels from its daily demand.</summary>
/// <param name="horizon">Days ahead.</param>
/// <param name="origins">The maximum number of back-test origins.</param>
public sealed class DemandPlanner(int horizon, int origins)
{
    private const int Week = 7;
    private const int Month = 28;

    // A back-test covers only two non-overlapping months, which underestimates the variance and especially the tails.
    private const double Inner = 1.15;
    private const double Outer = 1.45;

    // The number of recent days used to estimate demand variability.
    private const int SpreadDays = 56;

    // A short history misses the worst cases, so the target stockout probability is divided by this factor.
    private const int Caution = 3;

    // The number of days used to estimate demand after a reorder is triggered.
    private const int Year = 364;

    // A smaller back-test improvement over the mean does not carry over to the future.
    private const double MinImprovement = 0.2;

    /// <summary>The baseline that all other methods are compared with.</summary>
    public static RecentMean Mean { get; } = new(Week, 56, 112, 182) { CapOneSeasonIn = 8 };

    /// <summary>Forecasts demand and computes the stock levels that it requires.</summary>
    /// <param name="product">The product's history of complete days.</param>
    /// <param name="learnt">The method trained on all products; null if there is none.</param>
    /// <param name="policy">How it is replenished, within the horizon.</param>
    /// <param name="factors">
    /// The demand multiplier of promotions and events for each future day; null if there are none.
    /// </param>
    /// <param name="method">
    /// One of <see cref="DemandMethods.Names"/>. Back-tests select the method if this is null or names an unavailable
    /// trained method.
    /// </param>
    /// <param name="today">The sales so far on the first forecast day; null if there are none.</param>
    public DemandPlan Plan(
        DemandHistory product,
        IForecaster? learnt,
        StockPolicyOptions policy,
        double[]? factors = null,
        string? method = null,
        SalesSoFar? today = null)
    {
        ArgumentNullException.ThrowIfNull(product);
        ArgumentNullException.ThrowIfNull(policy);
        var series = product.Units;
        var usual = Choose(product, learnt, method);
        var raised = today?.Raise(usual.Forecast.Point, product, factors?[0] ?? 1);
        if (raised is not null)
        {
            usual = usual with { Forecast = PredictionIntervals.Around(raised, usual.Winner, series) };
        }

        var selected = factors is null ? usual : usual with { Forecast = usual.Forecast.Times(factors) };

        // An event scales the uncertainty in proportion to the demand.
        (double Expected, double Deviation) Total(int days)
        {
            var (planned, before) = (selected.Forecast.Point.Take(days).Sum(), usual.Forecast.Point.Take(days).Sum());
            return (planned, ComputeDeviation(usual, series, days) * (before > 0 ? planned / before : 1));
        }

        var (expected, deviation) = Total(Math.Min(Month, horizon));
        return new DemandPlan(
            selected,
            ComputeStockPolicy(usual, Total(policy.ProtectionPeriods), selected, policy, series),
            ToTotalForecast((expected, Math.Max(deviation, MinDeviation(expected, series.Length)))))
        {
            IsRaised = raised is not null,
        };
    }

    /// <summary>The number of most recent days that the back-test forecasts.</summary>
    public int BacktestDays => horizon + origins - 1;

    private SelectedForecast Choose(DemandHistory product, IForecaster? learnt, string? name)
    {
        var all = new DemandMethods(horizon, BacktestDays);
        var wanted = name is null ? null : name == learnt?.Name ? learnt : all.Find(name, product.Units);
        return MethodSelection.Choose(
            wanted is null ? all.GetCandidates(product, learnt) : [wanted],
            product.Units,
            new BacktestOptions { Horizon = horizon, Season = Week, Origins = origins },
            MinImprovement);
    }

    // Demand is discrete and bursty, so a normal distribution underestimates the worst weeks.
    private static StockPolicy ComputeStockPolicy(
        SelectedForecast usual,
        (double Expected, double Deviation) total,
        SelectedForecast selected,
        StockPolicyOptions policy,
        double[] series)
    {
        var level = 1 - ((1 - policy.ServiceLevel) / Caution);
        var safety = Math.Max(
            NegativeBinomial.Quantile(total.Expected, total.Deviation * total.Deviation, level) - total.Expected,
            usual.Winner.TotalErrorQuantile(policy.ProtectionPeriods, level) ?? 0);
        var ordered = selected.Forecast.Point.Take(policy.LeadTime).Sum();
        if (ordered > 0 && LeadTimeDemand.Estimate(series.AsSpan(Math.Max(0, series.Length - Year)), policy.LeadTime)
            is { } after)
        {
            // Add the observed excess over usual demand, scaled down if less is expected but never up.
            var expected = ordered + (Math.Max(0, after.Mean - after.Usual) * Math.Min(1, ordered / after.Usual));
            var variance = after.Variance * Math.Min(1, expected / Math.Max(after.Mean, 1e-9));

            // Stock comes in whole units.
            var needed = Math.Round(NegativeBinomial.Quantile(expected, variance, level));
            safety = Math.Max(safety, needed - total.Expected);
        }

        return StockPolicy.FromSafetyStock(Math.Max(0, safety), selected.Forecast.Point, policy);
    }

    // A short constant history is not evidence of certainty: the shorter it is, the closer the floor is to Poisson
    // noise.
    private static double MinDeviation(double expected, int daysKnown) =>
        Math.Sqrt(Math.Max(0, 1 - ((double)daysKnown / SpreadDays)) * expected);

    private static TotalForecast ToTotalForecast((double Expected, double Deviation) total)
    {
        double At(double share, double widening) =>
            NegativeBinomial.Quantile(total.Expected, widening * total.Deviation * total.Deviation, share);
        return new TotalForecast(
            total.Expected, At(0.1, Inner), At(0.9, Inner), At(0.025, Outer), At(0.975, Outer));
    }

    // Uses the larger of the back-test error and the recent variability. For a new product, the uncertainty of its mean
    // is added.
    private static double ComputeDeviation(SelectedForecast usual, double[] series, int days)
    {
        var ofLevel = series.Length is > 0 and < SpreadDays ? Math.Sqrt(1 + ((double)days / series.Length)) : 1;
        return Math.Max(
            usual.Winner.TotalRmse(days) ?? 0,
            ofLevel * StockPolicy.DeviationOver(
                days, DailyDeviation(series.AsSpan(Math.Max(0, series.Length - SpreadDays)))));
    }

    private static double DailyDeviation(ReadOnlySpan<double> series) => TensorPrimitives.StdDev(series);
}

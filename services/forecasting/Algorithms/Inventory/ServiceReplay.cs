using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>Replays a shop's last half year with ever more safety stock, to find what a service level takes.</summary>
/// <remarks>Forecasts are renewed weekly from the earlier days, and demand without stock is lost.</remarks>
public static class ServiceReplay
{
    private const int Week = 7;
    private const int Weeks = 26;
    private const int MinHistoryDays = 28;
    private const int MaxProducts = 400;
    private const int MinDeliveries = 100;
    private const double Point = 0.01;

    // Beyond this factor, stock-outs come from surges that no affordable stock would meet.
    private const double MaxFactor = 2;

    private static readonly double[] _factors = [1, 1.2, 1.4, 1.7, MaxFactor, 2.5];

    /// <param name="products">The histories without the effects of prices, events and the season.</param>
    /// <param name="method">The method that forecasts them.</param>
    /// <param name="volatility">How much levels change in the shop.</param>
    /// <param name="policy">The terms of all products.</param>
    /// <returns>Null if the replay has too few deliveries.</returns>
    public static ServiceCalibration? Calibrate(
        IReadOnlyList<DemandHistory> products,
        IForecaster method,
        DemandVolatility volatility,
        StockPolicyOptions policy)
    {
        var every = (products.Count + MaxProducts - 1) / MaxProducts;
        var trials = Array.ConvertAll(_factors, factor => new Trial(factor, policy));
        foreach (var product in products.Where((_, at) => at % every == 0))
        {
            DemandOutlook[] weeks = [.. Forecast(product, method, volatility, policy)];

            // More safety stock for the others would not make up for a slow seller that is at its limit.
            if (!weeks.Any(week => StockTargets.Compute(week, policy).IsLimited))
            {
                Array.ForEach(trials, trial => trial.Add(product, weeks));
            }
        }

        if (trials[0].Deliveries < MinDeliveries)
        {
            return null;
        }

        var curve = Array.ConvertAll(trials, trial => trial.Outcome);
        var allowed = Array.FindAll(curve, outcome => outcome.Factor <= MaxFactor);
        var chosen = Reach(allowed, policy.ServiceLevel) ?? allowed.MaxBy(outcome => outcome.Level)!;
        var nextPoint = (Reach(curve, chosen.Level + Point)?.Stock / Math.Max(1, chosen.Stock)) - 1;
        return new ServiceCalibration(trials[0].Deliveries, curve[0].Level, chosen.Level, chosen.Factor, nextPoint);
    }

    private static IEnumerable<DemandOutlook> Forecast(
        DemandHistory product, IForecaster method, DemandVolatility volatility, StockPolicyOptions policy)
    {
        var length = product.Units.Length;
        var weeks = Math.Min(Weeks + (policy.LeadTime / Week), (length - MinHistoryDays) / Week);
        var ahead = Math.Max(policy.ProtectionPeriods + policy.CoverPeriods, policy.MaxSafetyPeriods ?? 0);
        for (var known = length - (weeks * Week); known < length; known += Week)
        {
            var level = method.Forecast(product.Units.AsSpan(0, known), Week).Average();
            var days = Enumerable.Range(known, ahead + Week);
            yield return new DemandUncertainty(product, known).Estimate(level, volatility) with
            {
                Units = [.. days.Select(day => (float)(level * product.FactorOn(Math.Min(day, length - 1))))],
            };
        }
    }

    // Interpolates between the first outcome that reaches a level and the one before it.
    private static Outcome? Reach(Outcome[] curve, double level)
    {
        var first = Array.FindIndex(curve, outcome => outcome.Level >= level);
        if (first <= 0)
        {
            return curve.ElementAtOrDefault(first);
        }

        var (below, above) = (curve[first - 1], curve[first]);
        var share = (level - below.Level) / (above.Level - below.Level);
        return new(double.Lerp(below.Factor, above.Factor, share), level, double.Lerp(below.Stock, above.Stock, share));
    }

    private sealed record Outcome(double Factor, double Level, double Stock);

    private sealed class Trial(double factor, StockPolicyOptions policy)
    {
        private readonly DemandTails _tails = DemandTails.Normal with { Safety = factor };
        private int _inTime;
        private double _unitDays;

        public int Deliveries { get; private set; }

        public Outcome Outcome => new(factor, (double)_inTime / Math.Max(1, Deliveries), _unitDays);

        public void Add(DemandHistory product, DemandOutlook[] weeks)
        {
            var (days, first) = (weeks.Length * Week, product.Units.Length - (weeks.Length * Week));
            var levels = Array.ConvertAll(
                weeks, week => StockTargets.Compute(week with { Tails = _tails }, policy, Week / 2));
            var arrivals = new double[days + policy.LeadTime];
            var (stock, onOrder, ranOut) = (Math.Ceiling(levels.FirstOrDefault()?.OrderUpTo ?? 0), 0.0, false);
            for (var day = 0; day < days; day++)
            {
                var order = day % policy.ReviewPeriod == 0 ? levels[day / Week].Quantity(stock + onOrder) : 0;
                arrivals[day + policy.LeadTime] = order;
                (stock, onOrder) = (stock + arrivals[day], onOrder + order - arrivals[day]);
                if (arrivals[day] > 0)
                {
                    (Deliveries, _inTime, ranOut) = (Deliveries + 1, _inTime + (ranOut ? 0 : 1), false);
                }

                // A day that really sold out lost about one more order. Without it, low stock would confirm itself.
                var unseen = product.Offers.ElementAtOrDefault(first + day).SoldOut ? weeks[day / Week].Dispersion : 0;
                var demand = (product.Units[first + day] * product.FactorOn(first + day)) + unseen;
                ranOut |= demand >= stock + StockPath.MinUnits;
                stock = Math.Max(0, stock - demand);
                _unitDays += stock;
            }
        }
    }
}

/// <summary>The result of replaying a shop's past. A level is the share of deliveries without a stock-out.</summary>
/// <param name="Deliveries">The number of deliveries in the replay.</param>
/// <param name="Uncalibrated">The level with a safety factor of 1.</param>
/// <param name="Calibrated">The level with the chosen factor.</param>
/// <param name="SafetyFactor">The factor, from 1 to 2, on the normal quantile of each product's service level.</param>
/// <param name="NextPointStock">
/// The share of further stock that one more percentage point takes, or null if the replay did not reach it.
/// </param>
public sealed record ServiceCalibration(
    int Deliveries, double Uncalibrated, double Calibrated, double SafetyFactor, double? NextPointStock);

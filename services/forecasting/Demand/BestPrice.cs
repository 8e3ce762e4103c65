using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>What a list price must keep to.</summary>
/// <param name="MostChange">Share by which it may differ from today's.</param>
/// <param name="LeastMargin">Share of the price that must be left after what the unit costs.</param>
/// <param name="MostUnits">Units that may be sold over the days of the forecast; null is no limit.</param>
/// <param name="Step">Prices are multiples of it, minor units.</param>
internal sealed record PriceLimits(double MostChange, double LeastMargin, int? MostUnits, long Step);

/// <summary>Looks for the list price with the greatest expected margin.</summary>
internal static class BestPrice
{
    private const int MostTried = 2_000;

    /// <returns>Of equally good prices the one nearest to today's; null if none keeps to the limits.</returns>
    public static BestPriceAnswer? Find(WhatIf whatIf, ProductForecast forecast, long today, PriceLimits limits)
    {
        double[] usual = [.. forecast.Discounts.Select(off => 1 - off)];
        (long Price, PlanOutcome Plan)? best = null;
        foreach (var price in PricesAround(today, limits).OrderBy(one => Math.Abs(one - today)))
        {
            if (price < 1 || price - whatIf.Cost < limits.LeastMargin * price)
            {
                continue;
            }

            var ratio = (double)price / today;
            var plan = whatIf.OutcomeOf(whatIf.With([.. usual.Select(day => day * ratio)], forecast.LeadTimeDays));
            if (!(plan.Units > limits.MostUnits) && (best is null || plan.Margin > best.Value.Plan.Margin))
            {
                best = (price, plan);
            }
        }

        return best is var (found, outcome)
            ? new BestPriceAnswer(forecast.ProductId, today, found, whatIf.OutcomeOf(whatIf.Today), outcome)
            : null;
    }

    // Where there are too many to try, today's and both ends are still among them.
    private static IEnumerable<long> PricesAround(long today, PriceLimits limits)
    {
        var low = (long)Math.Ceiling(today * (1 - (decimal)limits.MostChange) / limits.Step);
        var high = (long)Math.Floor(today * (1 + (decimal)limits.MostChange) / limits.Step);
        var steps = new SortedSet<long> { today / limits.Step, high };
        for (var at = low; at <= high; at += Math.Max(1, (high - low) / MostTried))
        {
            steps.Add(at);
        }

        return steps.Where(at => at >= low && at <= high).Select(at => at * limits.Step);
    }
}

/// <summary>
/// The price with the greatest expected margin, minor units of the base currency, compared with today's.
/// </summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="PriceToday">The current list price, in minor units of the base currency.</param>
/// <param name="BestPrice">The best list price, in minor units of the base currency.</param>
/// <param name="Today">The outcome of the current plan.</param>
/// <param name="Changed">The outcome at the best price.</param>
internal sealed record BestPriceAnswer(
    string ProductId, long PriceToday, long BestPrice, PlanOutcome Today, PlanOutcome Changed);

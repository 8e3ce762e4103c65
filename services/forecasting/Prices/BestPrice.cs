using Ecom.Forecasting.Forecasts;

namespace Ecom.Forecasting.Prices;

/// <summary>The constraints on a list price.</summary>
/// <param name="MaxChange">The maximum relative change from today's price.</param>
/// <param name="MinMargin">The minimum margin, as a share of the price.</param>
/// <param name="MaxUnits">The maximum number of units sold over the forecast horizon, or null for no limit.</param>
/// <param name="Step">The price increment, in minor units.</param>
internal sealed record PriceLimits(double MaxChange, double MinMargin, int? MaxUnits, long Step);

/// <summary>Finds the list price with the highest expected margin.</summary>
internal static class BestPrice
{
    private const int MaxCandidates = 2_000;

    /// <returns>The best price, or null if none meets the limits. Ties go to the price closest to today's.</returns>
    public static BestPriceResponse? Find(WhatIf whatIf, ProductForecast forecast, long today, PriceLimits limits)
    {
        double[] usual = [.. forecast.Discounts.Select(off => 1 - off)];
        (long Price, PlanOutcome Plan)? best = null;
        foreach (var price in PricesAround(today, limits).OrderBy(one => Math.Abs(one - today)))
        {
            if (price < 1 || price - whatIf.Cost < limits.MinMargin * price)
            {
                continue;
            }

            var ratio = (double)price / today;
            var plan = whatIf.GetOutcome(whatIf.With([.. usual.Select(day => day * ratio)], forecast.LeadTimeDays));
            if (!(plan.Units > limits.MaxUnits) && (best is null || plan.Margin > best.Value.Plan.Margin))
            {
                best = (price, plan);
            }
        }

        return best is var (found, outcome)
            ? new BestPriceResponse(forecast.ProductId, today, found, whatIf.GetOutcome(whatIf.Today), outcome)
            : null;
    }

    // If there are too many prices to try, today's price and both ends are still included.
    private static IEnumerable<long> PricesAround(long today, PriceLimits limits)
    {
        var low = (long)Math.Ceiling(today * (1 - (decimal)limits.MaxChange) / limits.Step);
        var high = (long)Math.Floor(today * (1 + (decimal)limits.MaxChange) / limits.Step);
        var steps = new SortedSet<long> { today / limits.Step, high };
        for (var at = low; at <= high; at += Math.Max(1, (high - low) / MaxCandidates))
        {
            steps.Add(at);
        }

        return steps.Where(at => at >= low && at <= high).Select(at => at * limits.Step);
    }
}

/// <summary>
/// The price with the highest expected margin, compared with today's. Amounts are in minor units of the base currency.
/// </summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="PriceToday">The current list price, in minor units of the base currency.</param>
/// <param name="BestPrice">The best list price, in minor units of the base currency.</param>
/// <param name="Today">The outcome of the current plan.</param>
/// <param name="Changed">The outcome at the best price.</param>
internal sealed record BestPriceResponse(
    string ProductId, long PriceToday, long BestPrice, PlanOutcome Today, PlanOutcome Changed);

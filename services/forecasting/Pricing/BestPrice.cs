using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;

namespace Ecom.Forecasting.Pricing;

/// <summary>The constraints that a request puts on a list price.</summary>
/// <param name="MaxChange">The maximum relative change from today's price, or null to follow the price rules.</param>
/// <param name="MinMargin">The minimum margin, as a share of the net price.</param>
/// <param name="MaxUnits">The maximum number of units sold over the forecast horizon, or null for no limit.</param>
/// <param name="Step">The price increment, in minor units.</param>
internal sealed record PriceLimits(double? MaxChange, double MinMargin, int? MaxUnits, long Step)
{
    public bool IsValid =>
        MaxChange is null or (> 0 and <= 0.5) && MinMargin is >= 0 and < 1 && MaxUnits is not < 1 && Step >= 1;

    public bool IsDefault => this == new PriceLimits(null, 0, null, 1);
}

/// <summary>Advises a list price within the limits of a request, and compares its outcome with today's.</summary>
internal static class BestPrice
{
    private const int MaxCandidates = 2_000;

    /// <returns>The best price, or null if none meets the limits.</returns>
    public static BestPriceResponse? Find(WhatIf whatIf, ProductForecast forecast, Offer offer, PriceLimits limits)
    {
        var (today, discounts, maxUnits) = (offer.Price, forecast.Discounts, limits.MaxUnits);
        var minChance = Math.Min(offer.Rules.MinChance, offer.IsUntried ? Offer.MaxUntriedChance : 1);
        var rules = limits.MaxChange is { } max
            ? offer.Rules with { MaxChange = max, MaxBeyondTried = max, MinChance = minChance }
            : offer.Rules;
        var floor = new PriceRules { MinMargin = limits.MinMargin }.GetFloor(whatIf.Cost, offer.TaxFactor);
        var hasSteps = limits.Step > 1 || (!limits.IsDefault && rules.Endings is null);
        var advice = new PriceAdvisor(offer with { Rules = rules })
        {
            Steps = hasSteps ? [.. PricesAround(today, rules.MaxChange, limits.Step)] : null,
            Required =
            [
                new("min_margin", "the minimum margin", price => price >= floor),
                new("max_units", "the maximum units", price => maxUnits is null || At(price).Units <= maxUnits),
            ],
        }.AdviseWithinRequired();
        return advice is null ? null : new BestPriceResponse(
            forecast.ProductId,
            today,
            advice.AdvisedPrice,
            whatIf.GetOutcome(whatIf.Today),
            At(advice.AdvisedPrice),
            advice);

        PlanOutcome At(long price) => whatIf.GetOutcome(
            whatIf.With([.. discounts.Select(off => (1 - off) * price / today)], forecast.LeadTimeDays));
    }

    // If there are too many prices to try, today's price and both ends are still included.
    private static IEnumerable<long> PricesAround(long today, double maxChange, long step)
    {
        var low = (long)Math.Ceiling(today * (1 - (decimal)maxChange) / step);
        var high = (long)Math.Floor(today * (1 + (decimal)maxChange) / step);
        var steps = new SortedSet<long> { today / step, (today / step) + 1, high };
        for (var at = low; at <= high; at += Math.Max(1, (high - low) / MaxCandidates))
        {
            steps.Add(at);
        }

        return steps.Where(at => at >= low && at <= high).Select(at => at * step);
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
/// <param name="Advice">The reason, the chance of a gain, the prices tried and the limit that applied.</param>
internal sealed record BestPriceResponse(
    string ProductId, long PriceToday, long BestPrice, PlanOutcome Today, PlanOutcome Changed, PriceAdvice Advice);

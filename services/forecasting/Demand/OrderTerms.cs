using Ecom.Algorithms.Inventory;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>What decides how a product is replenished.</summary>
/// <param name="Options">What holds where nothing was set.</param>
/// <param name="Supply">How it is bought; null if that was not entered.</param>
/// <param name="SoldUntil">Last day on which the catalogue sells it; null if no end is known.</param>
internal sealed record OrderTerms(ForecastingOptions Options, ProductSupply? Supply, DateOnly? SoldUntil)
{
    /// <summary>Days of demand that cost least to order at a time; null if too little is known to say.</summary>
    public int? EconomicDays { get; init; }

    /// <summary>The terms as far as a forecast reaches: the cover is shortened first, then the lead time.</summary>
    /// <param name="origin">Last day that the forecast knows.</param>
    /// <param name="horizon">Days that it reaches over.</param>
    /// <param name="leadTimeDays">In place of the one that was set.</param>
    public StockPolicyOptions PolicyFor(DateOnly origin, int horizon, int? leadTimeDays = null)
    {
        var review = Math.Min(Options.ReviewDays, horizon);
        var reach = horizon - review;
        var leadTime = Math.Min(leadTimeDays ?? Supply?.LeadTimeDays ?? Options.LeadTimeDays, reach);
        var cover = Math.Min(Supply?.CoverDays ?? EconomicDays ?? Options.CoverDays, reach - leadTime);

        // What the catalogue withdraws before a further order could sell is ordered for the last time.
        var nextOrder = origin.AddDays(leadTime + review + cover);
        var lastDay = Supply?.LastDay ?? (SoldUntil <= nextOrder ? SoldUntil : null);
        return new StockPolicyOptions
        {
            LeadTime = leadTime,
            LeadTimeDeviation = Supply?.LeadTimeDeviation ?? 0,
            LastPeriod = lastDay is { } last ? Math.Clamp(last.DayNumber - origin.DayNumber, 1, horizon) : null,
            ReviewPeriod = review,
            CoverPeriods = lastDay is null ? cover : 0,
            ServiceLevel = Supply?.ServiceLevel ?? Options.ServiceLevel,
        };
    }

    /// <summary>The catalogue's last day if the stock has to last until then under a policy; else null.</summary>
    public DateOnly? SoldUntilUnder(StockPolicyOptions policy) =>
        policy.LastPeriod is not null && Supply?.LastDay is null ? SoldUntil : null;
}

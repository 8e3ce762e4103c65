using Ecom.Algorithms.Inventory;

namespace Ecom.Forecasting.Suppliers;

/// <summary>The terms that determine how a product is replenished.</summary>
/// <param name="Options">The defaults for terms that are not set.</param>
/// <param name="Supply">The product's supply terms, or null if none were entered.</param>
/// <param name="SoldUntil">The last day of sale in the catalogue, or null if there is none.</param>
internal sealed record OrderTerms(ForecastingOptions Options, ProductSupply? Supply, DateOnly? SoldUntil)
{
    /// <summary>The economic order quantity in days of demand, or null if it cannot be computed.</summary>
    public int? EconomicDays { get; init; }

    /// <summary>
    /// Returns the stock policy limited to the forecast horizon. The cover is shortened first, then the lead time.
    /// </summary>
    /// <param name="origin">The last day of data that the forecast uses.</param>
    /// <param name="horizon">The number of days forecast.</param>
    /// <param name="leadTimeDays">Overrides the configured lead time.</param>
    public StockPolicyOptions GetPolicy(DateOnly origin, int horizon, int? leadTimeDays = null)
    {
        var review = Math.Min(Options.ReviewDays, horizon);
        var reach = horizon - review;
        var leadTime = Math.Min(leadTimeDays ?? Supply?.LeadTimeDays ?? Options.LeadTimeDays, reach);
        var cover = Math.Min(Supply?.CoverDays ?? EconomicDays ?? Options.CoverDays, reach - leadTime);

        // If the product is withdrawn before another order could sell, this is its last order.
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

    /// <summary>Returns the catalogue's last day of sale if the policy stocks up to that day, otherwise null.</summary>
    public DateOnly? GetSoldUntil(StockPolicyOptions policy) =>
        policy.LastPeriod is not null && Supply?.LastDay is null ? SoldUntil : null;
}

using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Suppliers;

/// <summary>The terms that determine how a product is replenished.</summary>
/// <param name="Options">The defaults for terms that are not set.</param>
/// <param name="Supply">The product's supply terms, or null if none were entered.</param>
/// <param name="SoldUntil">The last day of sale in the catalogue, or null if there is none.</param>
internal sealed record OrderTerms(ForecastingOptions Options, ProductSupply? Supply, DateOnly? SoldUntil)
{
    /// <summary>The maximum lead time, and the maximum cover.</summary>
    public const int MaxDays = 365;

    /// <summary>The max days of demand in a safety stock, unless the terms ask for more.</summary>
    public const int MaxSafetyDays = 42;

    /// <summary>The economic order quantity in days of demand, or null if it cannot be computed.</summary>
    public int? EconomicDays { get; init; }

    /// <summary>Whether someone has asked for a service level or a policy, which no limit may undo.</summary>
    public bool HasOwnTarget => Options.ServiceLevel > ForecastingOptions.UsualLevel
        || Supply is not (null or { ServiceLevel: null, Policy: null or "order_up_to" });

    /// <summary>Returns the days to forecast, so that every order of the coming year can be planned.</summary>
    /// <param name="policy">The product's policy.</param>
    /// <param name="origin">The last day of data that the forecast uses, which can be long ago.</param>
    /// <param name="now">The time of the forecast.</param>
    public static int GetOutlookDays(StockPolicyOptions policy, DateOnly origin, DateTimeOffset now)
    {
        var passed = Math.Clamp(DateOnly.FromDateTime(now.UtcDateTime).DayNumber - origin.DayNumber - 1, 0, MaxDays);
        var days = DemandOutlook.YearDays + policy.LeadTime + policy.ReviewPeriod + policy.CoverPeriods;
        return Math.Max(passed + days, policy.LastPeriod ?? 0);
    }

    /// <summary>Returns the stock policy.</summary>
    /// <param name="origin">The last day of data that the forecast uses.</param>
    /// <param name="leadTimeDays">Overrides the configured lead time.</param>
    public StockPolicyOptions GetPolicy(DateOnly origin, int? leadTimeDays = null)
    {
        var review = Options.ReviewDays;
        var leadTime = leadTimeDays ?? Supply?.LeadTimeDays ?? Options.LeadTimeDays;
        var cover = Supply?.CoverDays ?? EconomicDays ?? Options.CoverDays;

        // If the product is withdrawn before another order could sell, this is its last order.
        var nextOrder = origin.AddDays(leadTime + review + cover);
        var lastDay = Supply?.LastDay ?? (SoldUntil <= nextOrder ? SoldUntil : null);
        return new StockPolicyOptions
        {
            LeadTime = leadTime,
            LeadTimeDeviation = Supply?.LeadTimeDeviation ?? 0,
            LastPeriod = lastDay is { } last ? Math.Max(1, last.DayNumber - origin.DayNumber) : null,
            ReviewPeriod = review,
            CoverPeriods = lastDay is null ? cover : 0,
            ServiceLevel = Supply?.ServiceLevel ?? Options.ServiceLevel,
            MaxSafetyPeriods = HasOwnTarget ? null : MaxSafetyDays + (int)(2 * (Supply?.LeadTimeDeviation ?? 0)),
        };
    }

    /// <summary>Returns the catalogue's last day of sale if the policy stocks up to that day, otherwise null.</summary>
    public DateOnly? GetSoldUntil(StockPolicyOptions policy) =>
        policy.LastPeriod is not null && Supply?.LastDay is null ? SoldUntil : null;
}

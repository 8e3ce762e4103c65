using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;

namespace Ecom.Forecasting.Histories;

/// <summary>The data that a product's forecast is based on.</summary>
/// <param name="Sales">The stored sales.</param>
/// <param name="Series">The sales as a daily series.</param>
/// <param name="Prices">The current and past prices.</param>
/// <param name="Supply">The supply terms, or null if none were entered.</param>
/// <param name="Corrections">The manual corrections for coming days.</param>
internal sealed record ProductHistory(
    ProductSales Sales,
    DemandSeries Series,
    ProductPrices Prices,
    ProductSupply? Supply,
    IEnumerable<Correction> Corrections)
{
    /// <summary>The method that a planner has pinned, or null.</summary>
    public string? Method { get; init; }

    /// <summary>The sales so far on the current day, or null if there are none or they were not read.</summary>
    public SalesSoFar? Today { get; init; }

    /// <summary>Whether its only recent sales are on the current day.</summary>
    public bool SoldOnlyToday { get; init; }

    /// <summary>The id that it shares with its other sizes and colours, or null.</summary>
    public string? Group { get; init; }

    /// <summary>What distinguishes it within its group, such as its size; null if unknown.</summary>
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The first day of sale in the catalogue, or null if there is none.</summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>The day on which the catalogue first named it; null if unknown.</summary>
    public DateOnly? ListedOn { get; init; }

    /// <summary>When it was out of stock. The series allows for those after the first sale.</summary>
    public IEnumerable<StockOut> StockOuts { get; init; } = [];

    /// <summary>Whether it is off sale, so that it is learnt from but not forecast.</summary>
    public bool IsRetired { get; init; }

    /// <summary>Whether it has not sold for so long that it only adds to the shop's past.</summary>
    public bool IsGone { get; init; }

    /// <summary>Whether these are the sales of a group whose orders named no variant.</summary>
    public bool IsUnassigned { get; init; }

    /// <summary>Whether it is the sum of a group, from which the effects of prices are already removed.</summary>
    public bool IsMerged { get; init; }

    /// <summary>Its launch or that of its group, or null.</summary>
    public LaunchPlan? Launch { get; init; }

    /// <summary>Whether a launch takes its demand from this product.</summary>
    public bool IsModel { get; init; }

    /// <summary>The product whose yearly season it inherits, or null.</summary>
    public ProductHistory? SeasonSource { get; init; }

    /// <summary>The last day on which it was or will be on offer.</summary>
    public DateOnly EndOfSale => IsRetired && Sales.Days.LastOrDefault() is var sold && !(Sales.LastDay < sold)
        ? sold
        : Sales.LastDay ?? DateOnly.MaxValue;

    /// <summary>The day from which the catalogue and the stock allowed its first sale, or null if unknown.</summary>
    public DateOnly? OnSaleFrom => StockOuts.Select(gap => gap.Back).Append(FirstDay)
        .Where(day => day <= Sales.Days.FirstOrDefault(DateOnly.MaxValue)).Max();

    /// <summary>
    /// Returns the history with the days on which it waited for its first sale. Unless the shop has stated them, they
    /// are as many as lie between two of its orders.
    /// </summary>
    public ProductHistory SinceOnSale(ShopDays shop)
    {
        if (Series.Days is not [var first, ..])
        {
            return this;
        }

        var wait = first.DayNumber - OnSaleFrom?.DayNumber
            ?? DailyDemand.EstimateWait(Series.Units.Count(units => units <= 0), Sales.Orders.Sum());
        var days = Math.Min(wait, Math.Min(ExponentialDecay.Days, first.DayNumber - shop.FirstDay.DayNumber));
        return days > 0 ? this with { Series = Series.Prepend(days, shop.Lines) } : this;
    }

    /// <summary>Returns whether a value of the series was filled in for a stock-out.</summary>
    public bool IsEstimate(int at) => Series.IsFilled is [_, ..] filled && filled[at];

    /// <summary>Returns whether a value of the series is the last one before a stock-out.</summary>
    public bool SoldOutOn(int at) => at + 1 < Series.Days.Length && !IsEstimate(at)
        && (IsEstimate(at + 1) || Series.Days[at + 1] > Series.Days[at].AddDays(1));

    /// <summary>Returns the correction factor for a coming day, which is 1 if there is no correction.</summary>
    public double CorrectionOn(DateOnly day) =>
        Corrections.FirstOrDefault(one => one.FirstDay <= day && day <= one.LastDay)?.Factor ?? 1;
}
